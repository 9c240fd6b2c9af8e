/** English: experiments. */
const runs = (count: number): string => (count === 1 ? '1 run' : `${count.toLocaleString('en')} runs`);

/** Leaves names such as PreVote as they are. */
const lowered = (name: string): string => (/^.[^A-Z]*$/.test(name) ? name.toLowerCase() : name);

export const EXPERIMENTS_EN = {
  label: 'Experiment',
  title: 'Experiments',
  about: 'Repeat a run hundreds of times, plot the results, and step through any of the runs.',
  askTitle: 'Measure your own cluster',
  askAbout: (nodes: number): string => `Each run starts the laboratory’s ${nodes}-node cluster again, with empty logs and another seed.`,
  ownProgram:
    'The open cluster runs edited code, which experiments cannot run. These questions use the paper’s unchanged algorithm instead.',
  question: {
    election: 'The first election',
    crash: 'Replacing a crashed leader',
    write: 'Committing a write',
    needless: 'Needless elections',
    rejoin: 'A node returns',
  },
  questionAbout: {
    election: 'The time from the start until a node wins an election.',
    crash: 'The time from the crash until a new leader has committed an entry or, with the paper’s algorithm, a majority follows it.',
    write: 'The time until the write’s own entry is committed. A write that is lost counts as failed.',
    needless:
      'The terms beyond the first in 10 s without a failure, under steady writes (etcd servers and regions stay idle). They come when the timeout is too short for the network or the disks.',
  },
  noElection: 'No node has started an election.',
  lostWrite: 'The write is lost: a later leader commits another entry in its place.',
  builtInTitle: 'Prepared experiments',
  failedNodes: (count: number) => `${count} failed ${count === 1 ? 'node' : 'nodes'}`,
  healthyNodes: (count: number) => `${count} healthy nodes`,
  oneIsSlow: (nodes: string): string => `one slow follower among ${nodes}`,
  layouts: { zones: '3 zones of a city', two: '2 data centres', three: '3 data centres', continents: '3 continents' },
  cards: {
    'figure-16-top': { title: 'Random timeouts', text: 'How much randomness prevents split votes? (Figure\u00a016)' },
    'figure-16-bottom': { title: 'Shorter timeouts', text: 'How quickly can a leader be replaced? (Figure\u00a016)' },
    'split-votes': { title: 'Split votes and latency', text: 'Does a slow network cause more split votes?' },
    'wan-elections': { title: 'Elections in a WAN', text: 'How much do failed nodes delay an election?' },
    'commit-latency': { title: 'Cluster size', text: 'Do nine nodes commit more slowly than three?' },
    'slow-follower': { title: 'One slow follower', text: 'Does a commit wait for the slowest node?' },
    'site-layouts': { title: 'Data centres', text: 'What does it cost to spread a cluster over several sites?' },
    'pre-vote': { title: 'PreVote', text: 'Does a returning node disturb the leader?' },
  },
  builtIn: {
    'figure-16-top': {
      title: 'Figure 16: random election timeouts',
      description:
        'The leader of five nodes crashes. Without randomness, the vote splits again and again, and most clusters have no leader after 10 s. A range of 5 ms helps greatly, and one of 50 ms makes splits rare.',
    },
    'figure-16-bottom': {
      title: 'Figure 16: shorter election timeouts',
      description:
        'The leader of five nodes crashes, and shorter timeouts detect that sooner. As in the paper, 12–24 ms is the fastest. Still shorter timeouts risk needless elections, so the paper recommends 150–300 ms.',
    },
    'split-votes': {
      title: 'Split votes and latency',
      description:
        'Four of five nodes hold an election with timeouts of 150–250 ms. The longer a RequestVote travels, the more nodes become candidates before it arrives, and each split vote costs another term. The dissertation’s formula predicts how often.',
    },
    'wan-elections': {
      title: 'Elections in a WAN with failed nodes',
      description:
        'Five nodes across a continent hold an election, as in chapter 9 of Ongaro’s dissertation. With two failed nodes, a candidate needs every remaining vote, so votes split more often.',
    },
    'commit-latency': {
      title: 'Commit latency and cluster size',
      description:
        'A leader sends an entry to all followers at once and waits for the faster half. Nine nodes therefore commit almost as fast as three. The model has no CPU cost for each message.',
    },
    'slow-follower': {
      title: 'Commit latency with one slow follower',
      description:
        'A round trip to one follower takes over 100 ms, but no commit waits for it, because the other nodes are a majority. Three nodes vary the most: their leader now depends on a single follower. The healthy cluster has no slow follower.',
    },
    'site-layouts': {
      title: 'Commit latency across data centres',
      description:
        'A commit takes the round trip from the leader to the nearest majority, so a curve has a step for each cost of a leader’s site. Two data centres are fast while the larger one leads, but they cannot survive its loss. The other layouts survive the loss of any site.',
    },
    'pre-vote': {
      title: 'A node returns, with and without PreVote',
      description:
        'A follower is isolated for up to a second, and then returns. Without PreVote, its higher term forces a working leader to step down. With PreVote, its term never rises and the leader stays.',
    },
  },
  known: {
    downtime: {
      title: 'Time without a leader',
      median: (value: string): string => `Half of the clusters have a new leader within ${value}.`,
    },
    outage: {
      title: 'Time without a working leader',
      median: (value: string): string => `Half of the clusters have a working leader again within ${value}.`,
    },
    elections: {
      title: 'Needless elections in 10 s',
      median: (value: string): string => `The median number of needless elections in 10 s is ${value}.`,
    },
    elected: {
      title: 'Time until the first leader',
      median: (value: string): string => `Half of the clusters have a leader within ${value}.`,
    },
    latency: { title: 'Time to commit', median: (value: string): string => `Half of the writes are committed within ${value}.` },
    disruption: { title: 'Time without a leader', median: (value: string): string => `The median time without a leader is ${value}.` },
    terms: { title: 'Terms until a leader', median: (value: string): string => `The median number of terms is ${value}.` },
    increase: { title: 'Increase of the term', median: (value: string): string => `The median increase of the term is ${value}.` },
  },
  medianIs: (name: string, value: string): string => `The median of ${name} is ${value}.`,
  splitShare: (share: string): string => `The first vote splits in ${share} of the runs.`,
  mostlyUnfinished: 'More than half of the runs do not finish.',
  noneBegun: 'The measurement begins in no run.',
  outcome: { waiting: 'still waiting', failed: 'failed', neverBegun: 'never begun' },
  neverBegun: (count: number): string => `The plot leaves out ${runs(count)} in which the measurement never began.`,
  finished: 'The experiment has finished.',
  setting: {
    etcd: 'etcd’s core',
    paper: 'the paper’s algorithm',
    latency: 'one-way latency',
    sites: (counts: readonly number[]): string => `${counts.join(' + ')} nodes in ${counts.length} sites`,
    roundTrips: 'round trips between sites',
    timeout: 'timeout',
    heartbeat: 'heartbeat',
    sync: 'disk sync',
    loss: 'loss',
    steps: 'Faults',
  },
  assumptions: (varied: readonly string[], shared: readonly string[]): string =>
    (varied.length === 0 ? '' : `Compared: ${varied.map(lowered).join(', ')}. `) +
    (shared.length === 0 ? '' : `Initial settings: ${shared.join(', ')}.`),
  addedDelay: (setting: string, range: string): string => `a random ${range} added to each ${setting}`,
  optionValue: (option: string, value: string): string => `${lowered(option)} ${value}`,
  lossIsFinal: 'A lost message is dropped, whereas TCP would resend a lost packet.',
  firstVariantSteps: 'A new comparison takes the steps of the first variant.',
  shareOfRuns: 'Share of runs',
  paperValue: (value: string): string => `paper: ${value} ms`,
  paperMarks: 'Paper: median and 90% (Ongaro and Ousterhout)',
  dissertation: 'Dissertation',
  kept: 'Saved in Teach.',
  notKept: 'Not saved in this browser.',
  copy: 'copy',
  withVariant: (label: string, sentence: string): string => `With ${label}, ${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`,
  curveHint: 'Each step of a curve is one run. Click anywhere on a curve to see that run.',
  barHint: 'Each bar is the share of runs with that value. Click a bar to see one of them.',
  keys: '← and → choose a run, ↑ and ↓ a variant. Enter steps through the run.',
  option: {
    electionTick: 'Election timeout',
    electionSpread: 'Timeout range',
    heartbeatTick: 'Heartbeat interval',
    voters: 'Cluster size',
    latency: 'Network latency',
    sites: 'Sites',
    roundTrips: 'Round trip between sites',
    loss: 'Message loss',
    flushLatency: 'Disk sync time',
    preVote: 'PreVote',
    checkQuorum: 'CheckQuorum',
    algorithm: 'Algorithm',
  },
  nodes: (count: string): string => (count === '1' ? '1 node' : `${count} nodes`),
  on: 'on',
  off: 'off',
  paper: 'Paper',
  formula: 'Formula',
  ours: 'Flotilla',
  splitVotes: 'Split votes',
  published: 'Published figures (ms)',
  calibrated: 'The simulated latency was chosen to match the paper’s data.',
  calibration: 'We chose this latency by comparing models with the paper’s data: a calibration, not a prediction.',
  details: 'Details',
  measure: 'Measure',
  compare: 'Compare',
  nothing: 'Nothing',
  variant: 'Variant',
  allRuns: 'All runs',
  chosen: (name: string, value: string): string => `${name}: ${value}`,
  values: { count: 'Values', percent: 'Values (%)', ms: 'Values (ms)' },
  badValues: {
    count: 'Write numbers with a comma and a space between them, as in “3, 5, 7”.',
    percent: 'Write percentages with a comma and a space between them, as in “0, 0.5, 20%”.',
    ms: 'Write times with a comma and a space between them, as in “50ms, 1500ms, 2s”. Leave out commas within a number, and give each its own unit.',
  },
  badLoss: (value: number): string => `A loss of ${value}% is not possible. Choose 0 to 100%, in steps of 0.1%.`,
  tooShort: (value: number, least: number): string => `${value} ms is too short. The minimum is ${least} ms.`,
  betweenTicks: (value: number, tick: number): string => `${value} ms is not a multiple of the timers’ tick, which is ${tick} ms.`,
  slowHeartbeat: (value: number, timeout: number): string => `${value} ms must be shorter than the election timeout, ${timeout} ms.`,
  heartbeatFollows: 'Each value is the shortest timeout. The heartbeat interval changes in proportion.',
  runsEach: (count: number): string => `${runs(count)} each`,
  logarithmic: 'Log axis',
  edit: 'Edit as text',
  source: 'The text of the experiment',
  run: 'Run',
  cancel: 'Cancel',
  resume: 'Continue',
  leave: 'Exit',
  notRun: 'The edited text has not been run yet.',
  progress: (done: number, total: number): string => `${done.toLocaleString('en')} of ${runs(total)}`,
  large: (total: number): string =>
    `This is a large experiment: ${runs(total)}. It uses all cores of this device and may take minutes or longer.`,
  runFirst: 'This is a large experiment. Run it on its slide first.',
  failed: (cause: string): string => `The experiment has stopped: ${cause}`,
  safe: (count: number): string => `No violation in ${runs(count)}`,
  unsafe: (count: number): string => `Violations in ${runs(count)}`,
  violated: (property: string, count: number): string => `Violated in ${runs(count)}: ${property}.`,
  incident: (line: number, count: number, cause: string): string => `Line ${line}, in ${runs(count)}: ${cause}`,
  expectationFails: (step: string): string => `“${step}” fails.`,
  showFirst: 'Show the first',
  statistic: { median: 'median', p99: '99%', longest: 'longest', mean: 'mean' },
  unfinished: 'unfinished',
  moreThan: (value: string): string => `more than ${value}`,
  runTitle: (seed: number, label: string): string => (label === '' ? `Seed ${seed}` : `Seed ${seed}, ${label}`),
  rank: (title: string, value: string, percent: number): string =>
    `${title}: ${value}${percent > 0 ? `, more than in ${percent}% of these runs` : ''}.`,
  runUnfinished: {
    waiting: 'This run is still waiting when it ends.',
    failed: 'This run fails.',
    neverBegun: 'In this run, the measurement never begins.',
  },
  step: 'Step through this run',
  copyLink: 'Copy link',
  copyEmbed: 'Copy embed code',
  copied: 'Copied.',
  notCopied: 'The browser refuses to copy. Select the text and copy it.',
  save: (format: string): string => `Save as ${format}`,
  csvColumns: (columns: readonly string[]): string => `The CSV has a row for each run. ${columns.join(' ')}`,
  csvColumn: (name: string, title: string | undefined, isTime: boolean): string =>
    `Its column “${name}” is ${title === undefined ? 'that measure' : `the plot’s “${title}”`}${isTime ? ', in milliseconds' : ''}.`,
  noPng: 'The browser cannot make a PNG. Save as SVG instead.',
  link: {
    later: 'This version of Flotilla does not know this experiment. The link may come from a newer one.',
    damaged: 'The link of this experiment is damaged or cut off. Ask for the whole link.',
    runs: 'The number of runs in this link is not a whole number from 1 to 100,000.',
  },
  invalid: 'The text of this experiment has an error.',
};

export type ExperimentWords = typeof EXPERIMENTS_EN;
