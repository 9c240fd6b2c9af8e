/** The substeps in which raftexample differs from other nodes, in words. */
import type { Frame } from '#sim';
import { opText } from '#view/step';
import { isExitOfRaftexample, isOwnRemoval, type Substep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';

/** Returns undefined for a substep that is the same in every node. */
export function raftexampleSentence(steps: readonly Substep[], at: number, frame: Frame, text: InsideText): readonly string[] | undefined {
  const { kind, facts, to } = steps[at] as Substep;
  const { http: words } = text.inside.says;
  const [fact] = facts;
  if (fact?.type === 'ProposalHeld') return kind !== 'arrive' && frame.http?.status === 0 ? words.blocked : words.held;
  if (fact?.type === 'ProposalsReleased') return words.released(fact.count);
  if (facts.some(isOwnRemoval)) return words.ownRemoval(to);
  if (facts.some(isExitOfRaftexample)) return words.exit;
  if (kind === 'send') return sendsEntriesAfterSave(steps, at, frame) ? words.sendAfter : undefined;
  return requestSentence(kind, frame, text);
}

/** Only raftexample's leader holds its entries back until its own fsync. */
function sendsEntriesAfterSave(steps: readonly Substep[], at: number, { event, nodes }: Frame): boolean {
  const leads = event.type === 'stored' && nodes[event.node - 1]?.state === 'StateLeader';
  const isAfterFsync = at > 0 && steps.slice(0, at).every(({ kind }) => kind === 'flushed' || kind === 'send');
  return leads && isAfterFsync && steps[at]?.flights[0]?.message.type === 'MsgApp';
}

/** No request of the HTTP API waits for a commit. */
function requestSentence(kind: Substep['kind'], { http, event, facts }: Frame, text: InsideText): readonly string[] | undefined {
  if (http === undefined || event.type !== 'command' || event.command.type !== 'request') return undefined;
  const { says } = text.inside;
  if (kind === 'ask') return says.ask(opText(text, event.command.op));
  if (kind === 'refuse' && facts.some(({ type }) => type === 'ProposalDroppedNoLeader')) return says.http.notHeld;
  return kind === 'propose' || kind === 'read' || kind === 'refuse' ? says.http[kind] : undefined;
}
