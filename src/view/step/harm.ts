/** Says what a violation has done: the node and the entry, in the past tense. The property's name follows elsewhere. */
import type { Entry, Index } from '#raft';
import {
  entryAt,
  type Frame,
  firstIndexOf,
  isLivenessProperty,
  type NodeView,
  nodeOf,
  type PropertyName,
  staleReadsIn,
  type Violation,
} from '#sim';
import { entryName } from '../log/cell-text.ts';
import { isVoter } from '../network/reach.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** Figure 3 and the promises to clients. The other properties are what these rest on. */
const HARMS: ReadonlySet<PropertyName> = new Set([
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'fresh-reads',
  'exactly-once',
] as const);

export function isHarm({ property }: Violation): boolean {
  return HARMS.has(property);
}

/** Returns the first violation that is a harm in itself, or else the first of safety, or else the first. */
export function mainViolation(violations: readonly Violation[]): Violation | undefined {
  return violations.find(isHarm) ?? violations.find(violatesSafety) ?? violations[0];
}

export function violatesSafety({ property }: Violation): boolean {
  return !isLivenessProperty(property);
}

/** Returns the property's name, which says so if it protects liveness. */
export function propertyLabel({ screen }: Catalogue, property: PropertyName): string {
  const name = screen.property[property];
  return isLivenessProperty(property) ? screen.top.ofLiveness(name) : name;
}

/** `frame` is that of the violation. */
export function harmSentence(text: Catalogue, violation: Violation, frame: Frame): string {
  const { property, nodes, index, term } = violation;
  return text.story.sentence(detailedHarm(text, violation, frame) ?? text.harm.ofProperty[property](nodes[0] ?? 0, index, term));
}

/** Returns undefined where the violation's own numbers say all that is known. */
function detailedHarm(text: Catalogue, { property, nodes: [first = 0, second], index, term }: Violation, frame: Frame): string | undefined {
  const node = nodeOf(frame.nodes, first);
  if (node === undefined) return undefined;
  if (property === 'election-safety' && second !== undefined) return text.harm.twoLeaders(first, second, term);
  if (property === 'write-ahead' && index > 0) return text.harm.earlyAcknowledgement(first, index);
  if (property === 'fresh-reads' && staleReadsIn(frame).length > 0) return text.harm.staleRead(first);
  if (property === 'elected-by-quorum' && !isVoter(node.conf, first)) return text.harm.nonVoterWon(first, term);
  if (property === 'state-machine-safety') return appliedConflict(text, node, index, frame);
  if (property !== 'leader-completeness') return undefined;
  const [committed] = frame.nodes.flatMap(({ commit, log }) => (commit >= index && entryAt(log, index)) || []);
  const isMissingWrite = committed !== undefined && isWrite(text, committed) && entryAt(node.log, index)?.term !== committed.term;
  return isMissingWrite ? text.harm.wonWithout(first, nameOf(text, committed)) : undefined;
}

/** Names the first entry, up to `last`, for which another node has applied a different command. */
function appliedConflict(text: Catalogue, node: NodeView, last: Index, { nodes }: Frame): string | undefined {
  for (let index = firstIndexOf(node.log); index <= last; index += 1) {
    const own = nameOf(text, entryAt(node.log, index));
    const other = nodes.find(({ applied, log }) => applied >= index && ![own, ''].includes(nameOf(text, entryAt(log, index))));
    if (other !== undefined && own !== '')
      return text.harm.appliedOther(node.id, own, index, other.id, nameOf(text, entryAt(other.log, index)));
  }
  return undefined;
}

function nameOf(text: Catalogue, entry: Entry | undefined): string {
  return entry === undefined ? '' : entryName(text, entry);
}

function isWrite(text: Catalogue, entry: Entry): boolean {
  return nameOf(text, entry).includes('=');
}
