/** English: the offline copy, and a newer version of the page. */

export const OFFLINE_EN = {
  updateReady: 'A new version is available.',
  updateWayOn: 'It loads only when you choose. This run is kept.',
  loadUpdate: 'Load the new version',
  search: {
    looking: 'Looking for a newer version…',
    none: 'This site has no newer version.',
    failed: 'The check for a newer version failed. Check the connection.',
    uncached: 'If this site has a newer version, a reload gets it.',
  },
  later: 'Not now',
  saving: 'Saving for offline use…',
  ready: 'Ready for offline use.',
  notReady: 'Not available offline.',
  olderOnly: 'Only the version saved earlier is available offline.',
  causes: {
    insecure: 'Browsers allow offline use only over HTTPS or from localhost.',
    refused: 'The browser has blocked the page’s service worker, or could not load it.',
    storage: 'The browser’s storage is full or blocked.',
    network: 'The download was interrupted. It continues at the next visit.',
  },
  hostCause: (file: string) => `The server lacks or has changed the file ${file}.`,
};
