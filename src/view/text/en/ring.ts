/** English: labels on the ring of nodes, and the legend's rows for its signs. */

import type { Index, NodeId } from '#raft';
import type { LinkSign } from '../../faults/link-faults.ts';

function voterLabels(name: string) {
  return {
    long: (voters: readonly NodeId[]) => `${name} voters: ${voters.join(', ')}`,
    short: (voters: readonly NodeId[]) => `${name}: ${voters.join(', ')}`,
    name: `${name} voters`,
    tip: (voters: readonly NodeId[]) =>
      `The ${name} configuration: ${voters.join(', ')}. During joint consensus, elections and commits need a majority of each configuration.`,
  };
}

export const RING_EN = {
  voters: { old: voterLabels('old'), new: voterLabels('new') },
  following: (count: number, upToDate: number) => `×${count} following, ${upToDate} up to date`,
  commit: (index: Index) => `commit ${index}`,
  cause: (name: string, from: NodeId, to: NodeId) => `${name} from node ${from} has reached node ${to}.`,
  /** The causes that are labelled at their node. */
  triggers: {
    electionTimeout: { long: 'election timeout', short: 'timeout' },
    timer: { long: 'timer fires', short: 'timer' },
    diskWrite: { long: 'saved to disk', short: 'saved' },
  },
  /** The amber note of a command at its node. */
  commands: {
    write: (entry: string) => `write ${entry}`,
    read: (key: string) => `read ${key}`,
    delete: (key: string) => `delete ${key}`,
    request: 'request',
    cut: (to: NodeId) => `cut link to ${to}`,
    heal: (to: NodeId) => `heal link to ${to}`,
    transfer: (to: NodeId) => `transfer to ${to}`,
    byType: {
      crash: 'crash',
      restart: 'restart',
      pause: 'pause',
      resume: 'resume',
      timeout: 'time out',
      campaign: 'start election',
      snapshot: 'take snapshot',
      'conf-change': 'change members',
      'forget-leader': 'forget leader',
      split: 'split region',
      damage: 'flip a bit',
      'fail-flush': 'fail next fsync',
      'lose-disk': 'lose disk',
      'stale-disk': 'restore old disk',
      'load-disk': 'load disk',
      run: 'run command',
      interrupt: 'Ctrl-C',
      'flush-latency': 'disk speed',
      'tick-period': 'clock speed',
      'disk-capacity': 'disk size',
      'lying-disk': 'change fsync',
      'mute-feedback': 'change reports',
      'report-unreachable': 'delivery failed',
      'report-snapshot': 'snapshot result',
    },
    brief: { 'conf-change': 'reconfigure', 'report-snapshot': 'report' },
    other: 'command',
  },
  /** The names beside a token or an arrow. */
  names: {
    vote: (isGranted: boolean) => (isGranted ? 'vote granted' : 'vote denied'),
    preVote: (isGranted: boolean) => (isGranted ? 'pre-vote granted' : 'pre-vote denied'),
    hasEntry: (index: Index) => `has entry ${index}`,
    has: (index: Index) => `has ${index}`,
    entries: (first: Index, last: Index) => (first === last ? `entry ${first}` : `entries ${first}–${last}`),
    carrying: (name: string, payload: string) => `${name}: ${payload}`,
  },
  /** A message that ends at a wall. */
  to: (name: string, receivers: string) => `${name} to ${receivers}`.trimStart(),
  lostTo: (count: number, receivers: string) => `${count} lost, to ${receivers}`,
  moreWaiting: (count: number) => `+${count} waiting`,
  moreInFlight: (count: number) => `+${count} in flight`,
  moreName: (count: number, areWaiting: boolean) =>
    `${count} more ${areWaiting ? 'waiting ' : ''}${count === 1 ? 'message' : 'messages'}: open their list`,
  beforePartition: (name: string) => `${name}, sent before the partition`,
  timerKey: 'election timer',
  commitKey: 'commit index',
  optionKey: (name: string) => `${name} on`,
  wall: 'Partition',
  wallHeals: 'Heal the partition',
  unknownRole: 'role unknown',
  staleLeader: 'stale leader',
  /** For narrow rows. */
  short: { preCandidate: 'pre-vote', cannotCommit: 'stuck' },
  writing: 'writing…',
  empty: 'empty',
  heartbeat: 'heartbeat',
  /** The shortest names of messages. */
  brief: { vote: 'vote?', preVote: 'pre-vote?', snapshot: 'snapshot', term: (term: number) => `t${term}` },
  legend: {
    reply: 'reply',
    replyMeans: 'is outlined; a tick means yes, and a cross no',
    replyDotMeans: 'is outlined',
    colour: 'colour',
    colourMeans: 'shows the term that a message carries',
    entries: 'carries entries, and shows the last one, or only its term if it is narrow',
    commit: 'carries the commit index, but no entries',
    status: { lost: 'will not arrive', held: 'waits until it is released', waiting: 'waits until the node resumes' },
    cause: 'amber arrow',
    causeMeans: 'the message that has just arrived and caused this step',
    trigger: 'amber label',
    triggerMeans: 'the timer, the finished disk write or the command that has caused this step',
    halo: 'halo',
    haloMeans: 'the node that this step is about',
  },
};

export const SIGNS_EN = {
  cut: 'cut',
  hold: 'holds messages',
  delay: 'changed latency',
  chance: 'loses or duplicates messages',
  reorder: 'reorders messages',
  filter: 'drops or holds some message types',
} satisfies Record<LinkSign, string>;
