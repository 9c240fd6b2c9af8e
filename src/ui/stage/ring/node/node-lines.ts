/**
 * The words beside a node in a row or a large cluster: its role, and the facts that matter now. It omits what the logs show.
 * A presentation omits whatever is the same on every node.
 */

import type { ClusterSetup, NodeView } from '#sim';
import { isThere } from '#sim';
import type { Majority, NodeNews, Role } from '#view/frame';
import { troubleWord } from '#view/inspector';
import type { Standing } from '#view/network';
import type { Detail, NodeLines } from '#view/stage';
import { stripLength, tallyRow, tallyRows } from '#view/stage';
import type { MarkOf } from '#view/step';
import type { Catalogue } from '#view/text';
import { fitsOnFace } from './face-sizes.ts';

/** A node as the picture shows it. */
export interface NodeModel {
  /** The node has a tally, beside it or under the logs. */
  readonly isCounting?: boolean;
  /** The step is about this node. */
  readonly acting: boolean;
  readonly node: NodeView;
  readonly role: Role;
  /** It has crashed and has no replica of the region that is shown. */
  readonly crashed: boolean;
  /** Where that is in doubt: whether this leader can still commit. */
  readonly standing: Standing | undefined;
  /** Some cuts form no side, so no band's heading says who can commit. */
  readonly isAmidCuts?: boolean;
  readonly majority: Majority | undefined;
  readonly news: NodeNews;
  readonly countdown?: MarkOf<'countdown'> | undefined;
  readonly notes?: readonly MarkOf<'note'>[];
}

export interface Wording {
  readonly text: Catalogue;
  readonly setup: ClusterSetup;
  readonly few: boolean;
  /** The title ends with the node's key-value pairs. */
  readonly withValues?: boolean;
}

/** A node that is down shows the term on its disk, which is 0 if the disk cannot be read. */
export function isTermUnknown({ term }: NodeView, role: Role): boolean {
  return term === 0 && (role === 'down' || role === 'stopped');
}

/** The node's role and zone: `name` in full, `title` as written beside the node. */
export function roleWords({ screen }: Catalogue, setup: ClusterSetup, { node, role, crashed }: NodeModel) {
  const member = setup.logs?.members[node.id - 1];
  // It holds replicas of other regions only.
  const isOutside = !crashed && !isThere(node, setup);
  const known = isOutside ? screen.outside : screen.role[role];
  // The nodes of a trace are named by their numbers.
  const part = member === undefined || member === `${node.id}` ? known : role === 'off' ? member : `${member}: ${known}`;
  const state = node.paused ? `${part}, ${screen.frozen}` : part;
  const zone = setup.zones[node.id - 1];
  if (!zone) return { name: state, title: state };
  const name = `${state}, ${screen.zone(zone)}`;
  return { name, title: isOutside ? screen.zone(zone) : name };
}

/** Undefined if the node is too small for words. Small nodes get the words of a presentation. */
export function nodeLines(wording: Wording, model: NodeModel, detail: Detail): NodeLines | undefined {
  return detail === 'tiny' || detail === 'dot' ? undefined : linesOf(wording, model, detail);
}

/** The head of a row has the short words of a presentation, but outside one it names every role. */
export function rowLines(wording: Wording, model: NodeModel, detail: Detail): NodeLines {
  const lines = linesOf({ ...wording, few: true }, model, detail === 'medium' || detail === 'small' ? detail : 'head');
  const isNamed = lines.title === undefined && !wording.few;
  const title = isNamed ? roleWords(wording.text, wording.setup, model).title : lines.title;
  return { ...lines, title, shorter: shorterWordings(wording.text, model.role) };
}

function shorterWordings({ screen, stage, ring: { short } }: Catalogue, role: Role): ReadonlyMap<string, string> {
  return new Map([
    [`${screen.role[role]}, ${screen.frozen}`, screen.frozen],
    [screen.role['pre-candidate'], short.preCandidate],
    [stage.leader['cannot-commit'], short.cannotCommit],
  ]);
}

function linesOf(wording: Wording, model: NodeModel, detail: Exclude<Detail, 'tiny' | 'dot'>): NodeLines {
  const few = wording.few || detail === 'small';
  const { node, role, standing, notes = [] } = model;
  const { title, facts: known } = wordsOf({ ...wording, few }, model);
  const { termBefore } = model.news;
  const termChange = termBefore === undefined ? undefined : wording.text.stage.node.learned(termBefore, node.term);
  const facts = termChange === undefined || fitsOnFace(termChange, detail, role) ? known : [...known, termChange].slice(0, 2);
  const isNews =
    (standing !== undefined && facts.includes(wording.text.stage.leader[standing])) ||
    notes.some(({ isProminent }) => isProminent) ||
    troubleWord(wording.text, node, wording.setup) !== undefined;
  // A recorded run has no logs beside its ring.
  const cells = detail === 'full' && !few && wording.setup.logs !== undefined ? stripLength(node) : 0;
  const values = wording.withValues && node.health === 'up' ? [...node.pairs].slice(0, 2).map(([key, value]) => `${key} = ${value}`) : [];
  return {
    title: [title ?? [], values].flat().join(' · ') || undefined,
    facts,
    isNews,
    summary: standing === 'stale' ? wording.text.ring.staleLeader : undefined,
    isImportant: role !== 'follower' || node.paused || isNews,
    cells,
    tallies: talliesOf(wording, model),
  };
}

function talliesOf({ text }: Wording, { majority, countdown }: NodeModel): NodeLines['tallies'] {
  if (majority === undefined && countdown === undefined) return undefined;
  const timer =
    countdown === undefined
      ? []
      : [tallyRow('', { dots: [], bar: { filled: countdown.fraction } }), ...countdown.lines(text).map((line) => tallyRow(line))];
  if (majority === undefined) return [timer];
  const tallies = (['long', 'short', 'brief', 'words', 'dots'] as const).map((length) => tallyRows(majority, length, text));
  if (timer.length === 0) return tallies;
  return [...tallies.slice(0, 2).map((rows) => [...rows, ...timer]), ...(majority.of === 'contacts' ? [timer] : []), ...tallies];
}

/** In the inset, a node has no words but its tally. `isTight`: only its shortest form leaves space for the messages. */
export function insetLines(wording: Wording, model: NodeModel, isTight: boolean = false): NodeLines | undefined {
  const tallies = talliesOf(wording, model)?.slice(isTight ? -1 : 0);
  return model.majority && { title: undefined, facts: [], isNews: false, isImportant: true, cells: 0, tallies };
}

function wordsOf({ text, setup, few }: Wording, model: NodeModel): Pick<NodeLines, 'title' | 'facts'> {
  const { node, role, isCounting, isAmidCuts, standing, notes = [] } = model;
  const { leader } = text.stage;
  // Beside an incomplete tally, "can commit" would read as a contradiction.
  const showsStanding = standing === 'stale' || (standing !== undefined && (!few || isAmidCuts) && !isCounting);
  const isOrdinary = role === 'follower' && !node.paused && setup.zones.length === 0;
  const title = few && isOrdinary ? undefined : standing === undefined || few ? roleWords(text, setup, model).title : leader.of(node.term);
  const ordered = [...notes.filter(({ isProminent }) => isProminent), ...notes.filter(({ isProminent }) => !isProminent)];
  const facts = [showsStanding ? leader[standing] : undefined, troubleWord(text, node, setup), ...ordered.map(({ words }) => words(text))];
  return { title, facts: facts.filter((fact) => fact !== undefined).slice(0, 2) };
}
