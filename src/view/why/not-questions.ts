/** Suggests "why not?" questions for a frame: first about the selection, and then about whatever is visibly pending. */

import type { Frame, NodeView } from '#sim';
import { entryAt, lastIndexOf, leaderOf, nodeOf } from '#sim';
import { leadersOf } from '../frame/election.ts';
import { opText } from '../log/request-text.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { Question } from './not-checks.ts';
import { whyNotWords } from './not-words.ts';

/** The user's selection. Only nodes, entries and links lead to questions. */
type Selection =
  | { readonly type: 'node'; readonly node: number }
  | { readonly type: 'entry'; readonly node: number; readonly index: number; readonly term: number }
  | { readonly type: 'link'; readonly from: number; readonly to: number }
  | { readonly type: string };

const MAX_QUESTIONS = 5;

/**
 * Returns the suggested questions without duplicates, most relevant first. Each has an answer, even if it is that the thing has already
 * happened.
 */
export function questionsFor(frame: Frame, selection: Selection | null): readonly Question[] {
  const all = [...aboutSelection(frame, selection), ...aboutFrame(frame)];
  const seen = new Set<string>();
  const unique = all.filter((question) => {
    const key = JSON.stringify(question);
    return !seen.has(key) && seen.add(key) !== undefined;
  });
  return unique.slice(0, MAX_QUESTIONS);
}

function aboutSelection(frame: Frame, selection: Selection | null): readonly Question[] {
  if (selection === null) return [];
  if (selection.type === 'node' && 'node' in selection && !('index' in selection))
    return aboutNode(frame, nodeOf(frame.nodes, selection.node));
  if (selection.type === 'entry' && 'index' in selection) return [{ ...selection, type: 'not-committed' }];
  if (selection.type !== 'link' || !('from' in selection)) return [];
  const leads = (id: number) => nodeOf(frame.nodes, id)?.state === 'StateLeader';
  const [from, to] = leads(selection.to) && !leads(selection.from) ? [selection.to, selection.from] : [selection.from, selection.to];
  return [{ type: 'not-sending', node: from, to }];
}

function aboutNode(frame: Frame, node: NodeView | undefined): readonly Question[] {
  if (node === undefined) return [];
  const { id } = node;
  const questions: Question[] =
    node.state === 'StateLeader'
      ? []
      : [
          { type: 'not-leader', node: id },
          { type: 'not-voting', node: id, candidate: 0 },
        ];
  const leader = leaderOf(frame);
  if (leader !== undefined && leader.id !== id) questions.push({ type: 'not-sending', node: leader.id, to: id });
  const open = uncommittedEntryQuestion(node);
  return open === undefined ? questions : [...questions, open];
}

/** Returns the question about the node's first entry after its commit index, if there is such an entry. */
function uncommittedEntryQuestion(node: NodeView): Question | undefined {
  const index = node.commit + 1;
  const entry = index <= lastIndexOf(node.log) ? entryAt(node.log, index) : undefined;
  return entry === undefined ? undefined : { type: 'not-committed', node: node.id, index, term: entry.term };
}

/** Returns questions about pending calls, uncommitted entries, candidates, stalled replication and followers, in that order. */
function aboutFrame(frame: Frame): readonly Question[] {
  const calls = frame.calls.filter((call) => call.status === 'pending').map(({ call }): Question => ({ type: 'not-served', call }));
  const entries = leadersOf(frame)
    .map(uncommittedEntryQuestion)
    .filter((question) => question !== undefined);
  const candidates = frame.nodes.filter(
    ({ health, state }) => health === 'up' && (state === 'StateCandidate' || state === 'StatePreCandidate'),
  );
  const elections = candidates.map(({ id }): Question => ({ type: 'not-leader', node: id }));
  const waiting = leadersOf(frame).flatMap((leader) => {
    return leader.progress
      .filter((peer) => peer.id !== leader.id && (peer.paused || !peer.recentActive))
      .map((peer): Question => ({ type: 'not-sending', node: leader.id, to: peer.id }));
  });
  const followers = frame.nodes
    .filter(({ state }) => state === 'StateFollower')
    .map(({ id }): Question => ({ type: 'not-leader', node: id }));
  return [...calls.reverse(), ...entries, ...elections, ...waiting, ...followers];
}

export function questionText(text: Catalogue, frame: Frame, question: Question): string {
  const { question: words } = whyNotWords(text);
  switch (question.type) {
    case 'not-committed':
      return words.committed(question);
    case 'not-voting':
      return words.voting(question.node, question.candidate);
    case 'not-leader':
      return words.leader(question.node);
    case 'not-sending':
      return words.sending(question.node, question.to);
    default: {
      const call = frame.calls.find((each) => each.call === question.call);
      return words.served(call === undefined ? '' : opText(text, call.op));
    }
  }
}
