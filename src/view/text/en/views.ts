/** English: the view switch, the start button, the logs and the entry points. */
import type { Index, NodeId, Term } from '#raft';

export const VIEWS_EN = {
  label: 'Main view',
  named: (title: string) => `${title} view`,
  figure: (number: number) => `Figure ${number}`,
  hint: (title: string) => `${title} view (V switches views)`,
  unknown: (name: string, known: string) => `This cluster has no view “${name}”. Its views are: ${known}.`,
  unknownParameter: (name: string, value: string, known: string) =>
    `The address has “${name}=${value}”, which was ignored. The values of “${name}” are: ${known}.`,
  start: 'Start',
  startHint: 'Play to the next scene',
  fullScreen: 'Full screen (F)',
  isolate: 'Isolate the leader',
  restartCrashed: 'Restart a crashed node',
  shortActs: { write: 'Write', read: 'Read', crash: 'Crash', isolate: 'Isolate', partition: 'Partition', heal: 'Heal', restart: 'Restart' },
  /** The toolbar names its target, because a selected node has buttons with the bare words. */
  crashLeader: 'Crash leader',
  commandKeys: { partition: 'Partition (X): draw a loop around nodes, or a line across links', heal: 'Heal all links (Shift X)' },
  cluster: 'Cluster',
  divider: { label: 'The ring’s share of the stage', hint: 'Drag to resize the ring and the logs. A double click or Enter resets them' },
  compare: 'Compare',
  skipToOutcome: 'Skip to the outcome',
  mode: {
    label: 'Who chooses the next event',
    timed: 'Timed',
    manual: 'Manual',
    timedMeans: 'Messages arrive and timers fire by themselves',
    manualMeans: 'Messages and timers wait for you',
    deliverAll: 'Deliver all',
    dropAll: 'Drop all',
    clickToDeliver: 'Click to deliver',
    clickHint: 'Click a message to deliver it. To drop it, point at it and click its ×.',
    tapHint: 'Tap a message to deliver or drop it.',
  },
  chooseNode: 'Node shown',
  nodeWithRole: (node: NodeId, role: string): string => `Node ${node} (${role})`,
  rulesRan: (node: NodeId): string => `The marked rules ran on node ${node}.`,
  insideNode: (node: NodeId): string => `Inside node ${node}`,
  logs: {
    columns: { commit: 'commit', next: 'next', match: 'match', state: 'state' },
    states: { StateProbe: 'probe', StateReplicate: 'replicate', StateSnapshot: 'snapshot' },
    commitIndex: (node: NodeId, index: Index) => `Node ${node}’s commit index is ${index}`,
    progress: (leader: NodeId, node: NodeId, next: Index, match: Index, state: string | undefined) =>
      `Leader ${leader} tracks node ${node}: nextIndex ${next}, matchIndex ${match}${state === undefined ? '' : `, ${state}`}`,
    matchIndex: 'matchIndex',
    nextIndex: 'nextIndex',
    check: {
      pending: (node: NodeId, index: Index, term: Term) => `AppendEntries will check: is node ${node}’s entry ${index} of term ${term}?`,
      passed: (node: NodeId, index: Index, term: Term) => `Check passed: node ${node}’s entry ${index} is of term ${term}.`,
      first: (node: NodeId) => `AppendEntries starts node ${node}’s log, so there is no previous entry to check.`,
      conflict: (node: NodeId, index: Index, term: Term, found: Term) =>
        `Check failed: node ${node}’s entry ${index} is of term ${found}, not ${term}.`,
      missing: (node: NodeId, index: Index) => `Check failed: node ${node} has no entry ${index}.`,
    },
  },
  entries: { chapters: 'Chapters' },
};
