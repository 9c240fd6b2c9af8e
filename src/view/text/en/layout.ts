/** English: the names of panels, layouts and themes, what moves them, and the legend. */

export const LAYOUT_EN = {
  /** Short: they stand side by side on tabs. */
  tabs: {
    events: 'Events',
    why: 'Why',
    client: 'Client',
    groups: 'Partitions',
    network: 'Network',
    time: 'Time',
    logs: 'Logs',
    cluster: 'Cluster',
    details: 'Details',
    leader: 'Leader',
    'space-time': 'Space-time',
    disk: 'Disk',
    text: 'Text',
    legend: 'Legend',
    rules: 'Rules',
  },
  /** What a row of tabs is called for those who cannot see where it stands. */
  docks: { left: 'Actions and events', right: 'State', all: 'Panels' },
  parts: { left: 'Actions and events', right: 'State', pinned: 'Pinned panel', below: 'Space-time' },
  sizeOf: {
    left: 'Width of actions and events',
    right: 'Width of the state panels',
    pinned: 'Height of the pinned panel',
    below: 'Height of the space-time diagram',
    sheet: 'Height of the panels',
  },
  /** Beside the sentence. */
  ask: { button: 'Why?', title: 'Why did this happen? (W)' },
  hide: (part: string) => `Hide: ${part}`,
  pin: (panel: string) => `Pin ${panel} above the tabs`,
  unpin: (panel: string) => `Unpin ${panel}`,

  view: {
    title: 'View',
    face: (layout: string) => `View: ${layout}`,
    layout: 'Layout',
    names: { learn: 'Simple', lab: 'Lab', debug: 'Debug' },
    means: {
      learn: 'The cluster, narration and logs.',
      lab: 'All controls and panels.',
      debug: 'Events and messages over time, next to the state.',
    },
    parts: 'Panels',
    theme: 'Colours',
    themes: { system: 'System', light: 'Light', dark: 'Dark', contrast: 'High contrast' },
    inLink: (layout: string) => `Opens in the ${layout} layout`,
  },

  /** A language is called by its own name, and the word for it stands in both. */
  language: { title: 'Language · 语言', names: { system: 'Same as browser', en: 'English', zh: '中文' } },

  messageNames: {
    title: 'Message names',
    names: { paper: 'Paper (RequestVote)', etcd: 'etcd (MsgVote)' },
    command: (name: string) => `Message names: ${name}`,
  },

  legend: {
    title: 'Legend',
    role: {
      follower: 'responds to leaders and candidates',
      candidate: 'requests votes to become leader',
      leader: 'won a majority; replicates its log',
      down: 'keeps only persisted state',
    },
    timer: 'timer',
    timerMeans: 'on timeout, an election starts',
    kind: {
      vote: 'requests a vote from a peer',
      append: 'replicates entries to a follower',
      heartbeat: 'maintains the leader’s authority',
    },
    entry: 'entry',
    entryMeans: 'a command and its term',
    noop: 'a new leader’s first entry',
    config: 'a membership change',
  },
};
