/** English: a newer version of the page. */

export const OFFLINE_EN = {
  updateReady: 'A new version is available.',
  updateWayOn: 'It loads only when you choose. This run is kept.',
  loadUpdate: 'Load the new version',
  later: 'Not now',
};
