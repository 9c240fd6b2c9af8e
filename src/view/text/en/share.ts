/** English: sharing a moment, and embedding it in another page. */
export const SHARE_EN = {
  title: 'Share this step',
  text: 'The link opens the same run at the same step.',
  lesson: {
    title: 'Share this lesson',
    text: 'The link opens the lesson at its beginning, with its scenes and questions.',
    option: 'Opens the lesson, not only this step',
  },
  challenge: {
    title: 'Share this challenge',
    text: 'The link opens the challenge with its goal. Commands in the link are replayed and checked against that goal.',
    option: 'Opens the challenge, not only this step',
  },
  attempt: 'Include my commands',
  local: {
    warning: 'This address opens only on this computer. Set an address for students.',
    using: (address: string) => `New links use the address for students, ${address}`,
    address: 'Address for students',
    hint: 'Enter the address at which you have published Flotilla. This browser remembers it.',
    invalid: 'Enter a full address that other computers can open, such as https://example.org/lab/.',
    publish: 'How to publish the page',
  },
  link: 'Link',
  copy: 'Copy',
  copied: 'Copied to the clipboard.',
  copyByHand: 'Copy the link from this field.',
  qr: 'QR code',
  qrLabel: 'QR code of this step',
  qrTooLong: (length: number, most: number) =>
    `This link has ${length} characters; a QR code that phones can read has at most ${most}. Send the link or the file.`,
  send: 'Send …',
  preview: 'Shows the scenario’s title and a preview image in chat apps',
  file: 'Save as a file',
  fileName: (scenario: string, step: number) => `${scenario}-${step}.flotilla.txt`,
  open: 'Open a file …',
  files: {
    here: 'Drop a link, scenario or trace file, or server logs',
    one: 'Open one scenario or trace at a time.',
    unknown: 'Flotilla cannot open this file. It opens links, scenarios, traces and server logs.',
    allUnknown: (count: number) => `Flotilla cannot open any of these ${count} files. It opens links, scenarios, traces and server logs.`,
    none: 'There is no file in this folder or archive.',
    reading: (percent: number) => `Reading … ${percent}%`,
    skipped: (paths: readonly string[]) =>
      `Skipped: ${paths.slice(0, 10).join(', ')}${paths.length > 10 ? ` and ${paths.length - 10} more` : ''}.`,
  },
  long: (length: number) => `${length} characters: some email and chat apps truncate links this long. Send the file instead.`,
  panel: (name: string) => `Opens with the ${name} panel`,
  language: (name: string) => `Opens in ${name}, regardless of the browser’s language`,
  notes: 'Include speaker notes',
  tooLong: (length: number, most: number) =>
    `This run needs ${length} characters; a link has at most ${most}. Save it as a trace under Files and export instead.`,
  embed: 'Embed',
  embedText: 'Embeds this step in another page. The embed stores nothing and does not autoplay.',
  embedCode: 'HTML code',
  oembed: 'oEmbed',
  oembedCode: 'oEmbed response (JSON)',
  embedTitle: (scenario: string) => `Flotilla: ${scenario}`,
  kept: 'The current run is unchanged.',

  /** Inside another page. */
  frame: {
    open: 'Open in Flotilla',
    label: 'A Flotilla run',
    step: 'Step',
  },
};
