/** English: where play stops, in words, and what can be wrong with a condition of a person's own. */
import type { MessageType } from '#raft';
import type { MessageNamer } from '../message-names.ts';
import { MESSAGE_NAME_EN } from './messages.ts';
import { SCREEN_EN } from './screen.ts';

const some = (node: string, any: string): string => (node === '0' ? any : `node ${node}`);
const message = (type: string, nameOf: MessageNamer): string => (type === '' ? 'a message' : nameOf(type as MessageType));
const way = (from: string, to: string): string => `${from === '0' ? '' : ` from node ${from}`}${to === '0' ? '' : ` to node ${to}`}`;

const BECOMES: Record<string, string> = { down: 'crashes', stopped: 'stops itself', off: 'is not started' };

/** By the first word of the written form; the rest of it are the arguments. */
const NAMES: Record<string, (a: string, b: string, c: string, nameOf: MessageNamer) => string> = {
  election: () => 'an election starts',
  'split-vote': () => 'a split vote occurs',
  role: (role, node) => {
    if (role === 'leader' && node === '0') return 'a leader is elected';
    const becomes = Object.hasOwn(SCREEN_EN.role, role) ? `becomes ${SCREEN_EN.role[role as keyof typeof SCREEN_EN.role]}` : role;
    return `${some(node, 'any node')} ${BECOMES[role] ?? becomes}`;
  },
  term: (term) => `term ${term} or a later one starts`,
  committed: (index) => `entry ${index} is committed`,
  applied: (index) => `entry ${index} is applied`,
  overwritten: (index) => `entry ${index} is overwritten`,
  commit: (node) => `the commit index of ${some(node, 'any node')} advances`,
  probe: (node) => `${some(node, 'a follower')} returns to Probe`,
  snapshot: (node) => `${some(node, 'a follower')} needs a snapshot`,
  sent: (type, from, to, nameOf) => `${message(type, nameOf)}${way(from, to)} is sent`,
  delivered: (type, from, to, nameOf) => `${message(type, nameOf)}${way(from, to)} is delivered`,
  heal: () => 'a partition heals',
  violation: () => 'a property is violated',
  'two-leaders': () => 'there are two leaders',
};

/** A breakpoint in words, from the form in which a link carries it: `role:leader:2`. */
export function breakpointName(written: string, nameOf: MessageNamer = MESSAGE_NAME_EN): string {
  const [type = '', a = '', b = '', c = ''] = written.split(':');
  if (type === 'when') return `when ${written.slice('when:'.length)}`;
  return Object.hasOwn(NAMES, type) ? (NAMES[type]?.(a, b, c, nameOf) ?? written) : written;
}

const PROBLEMS = {
  empty: () => 'Enter a condition.',
  'too-long': () => 'the condition is too long.',
  'too-deep': () => 'parentheses are nested too deeply.',
  'unknown-sign': (found: string) => (found === '=' ? 'compare with == rather than =.' : `${found} is not valid here.`),
  'unknown-name': (found: string) => `${found} does not exist.`,
  'unknown-field': (found: string) => `a node has no field ${found}.`,
  'unknown-word': (found: string) => `“${found}” is neither a role nor a message type.`,
  expected: (found: string) => `${found} is expected here.`,
  unexpected: (found: string) => `${found} is not expected here.`,
  'not-finished': () => 'the condition is incomplete.',
  'too-many': () => 'there are too many arguments.',
  'not-number': () => 'a number is expected here.',
  'not-text': () => 'a quoted string is expected here.',
  'not-condition': () => 'this is not a condition; compare it with a value.',
  'needs-numbers': (found: string) => `${found} needs a number on both sides.`,
  'needs-conditions': (found: string) => `“${found}” needs a condition on both sides.`,
  'differing-kinds': (found: string) => `${found} needs values of the same type on both sides.`,
};

const CONDITION_HELP = {
  title: 'How to write a condition',
  signs: 'Compare with == != < <= > >=, calculate with + - *, combine with and, or, not. Put strings in quotes.',
  names: 'Cluster:',
  fields: 'One node, by its number:',
  functions: 'Functions:',
  calls:
    'inflight(1, 3) counts the messages in flight from node 1 to node 3; 0 means any node; a third argument names a type, such as "MsgApp". count("leader") counts the nodes with that role. termAt(2, 5) is the term of entry 5 on node 2.',
  missing: 'For a node that does not exist all fields are 0 and up is false. Time is in milliseconds.',
};

export const BREAKPOINTS_EN = {
  name: breakpointName,
  help: CONDITION_HELP,
  title: 'Breakpoints',
  note: 'Playback and searches stop at the event that makes one of these true.',
  add: 'Add breakpoint',
  kind: 'Stop when',
  kinds: {
    role: 'a node becomes …',
    election: 'an election starts',
    'split-vote': 'a split vote occurs',
    'two-leaders': 'there are two leaders',
    term: 'a term starts',
    committed: 'an entry is committed',
    applied: 'an entry is applied',
    overwritten: 'an entry is overwritten',
    commit: 'a commit index advances',
    probe: 'a follower returns to Probe',
    snapshot: 'a follower needs a snapshot',
    sent: 'a message is sent',
    delivered: 'a message is delivered',
    heal: 'a partition heals',
    violation: 'a property is violated',
    when: 'a custom condition',
  },
  fields: {
    role: 'Becomes',
    node: 'Node',
    from: 'From',
    to: 'To',
    term: 'Term, or later',
    index: 'Index',
    message: 'Message',
    condition: 'Condition',
    example: 'nodes[1].term > 4 and inflight(1, 3) == 0',
  },
  anyNode: 'any',
  anyMessage: 'any',
  hits: (count: number) => (count === 0 ? '' : count === 1 ? '1 hit' : `${count} hits`),
  once: 'Once',
  onceOf: (name: string) => `Stop only once: ${name}`,
  removeOf: (name: string) => `Remove the breakpoint: ${name}`,
  /** The problem alone, where its place is already shown. */
  reason: (code: keyof typeof PROBLEMS, found: string) => PROBLEMS[code](found),
  /** `at`: the character's place, from 1. */
  problem: (code: keyof typeof PROBLEMS, at: number, found: string) => `At character ${at}: ${PROBLEMS[code](found)}`,
};
