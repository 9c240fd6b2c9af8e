/** The claims whose sentences single steps, playback or the picture also use. Their words are in the page's own catalogue. */
import type { Index, NodeId, Term } from '#raft';
import type { FrameNumber, Impasse, Violation } from '#sim';
import type { ElectionFailure } from '../../step/elections/failed-election.ts';

export interface QuotedFacts {
  harm: { violation: Violation };
  /** Why Raft does not promise the violated property in this run. */
  excuse: { violation: Violation };
  /** A part of the description of a key event. A step need not have every part. */
  /** `event` is the event together with its reason, which may refer back to it. */
  step: { step: FrameNumber; part: 'headline' | 'event' | 'cause' | 'outcomes' | 'effect' | 'because' | 'so' };
  'took-snapshot': { node: NodeId; index: Index };
  'is-leader': { node: NodeId };
  'stale-leader': { node: NodeId; term: Term; laterTerm: Term };
  'election-failed': { failure: ElectionFailure };
  'rule-at-work': { rule: 'consistency' | 'readWaits' };
  impasse: { impasse: Impasse };
  'impasse-reason': { impasse: Impasse };
  'no-leader-lasts': { deaf: readonly NodeId[] };
  /** In a comparison, this run has nothing for a line that the other run has. */
  nothing: { line: 'safety' | 'liveness' | 'faults' | 'request' | 'steady' };
}
