/** Predictions in the narration of an event, checked against the frames that follow. */

import type { Frame } from '#sim';
import { narrate } from '#testkit/view/step/clauses';
import type { Claim, Future, Sentence } from './claim.testkit.ts';
import { sends, stores, view, withSentences } from './claim.testkit.ts';

export function eventClaims(future: Future): readonly Claim[] {
  const { now, run } = future;
  const [, sentences] = withSentences((text) => narrate(now, run.frames[now.number - 1], text));
  return sentences
    .filter(({ key, text }) => key !== 'screen.sentences' && /\bwill\b/.test(text))
    .map((sentence) => ({ kind: sentence.key, text: sentence.text, cameTrue: comesTrue(sentence, future) }));
}

function comesTrue({ key, numbers }: Sentence, future: Future): boolean {
  const { now, run } = future;
  const id = now.event.type === 'origin' ? 0 : now.event.node;
  const stops = (frame: Frame): boolean => view(frame, id).health === 'stopped';
  switch (key) {
    case 'events.learnsCommit':
    case 'events.nodeLearnsCommit':
    case 'reasons.commitsTell': {
      // With asynchronous writes, a slow disk can have a backlog that outlasts the run.
      const hasBacklog = run.setup.asyncStorageWrites && view(run.head, id).flushDue > 0;
      return hasBacklog || !future.never((frame) => view(frame, id).applied >= view(now, id).commit || stops(frame));
    }
    case 'events.callTimeoutSo':
      // The sentence leaves the result open, which is right only for a request that got no response.
      return now.event.type === 'call-timeout';
    case 'events.snapshotNeeded':
      return !future.never((frame) => sends(id, ({ type, to }) => type === 'MsgSnap' && to === numbers[1])(frame) || stops(frame));
    case 'events.failFlush':
    case 'faults.told.failFlushSo':
      return future.notBefore((frame) => stores(id)(frame) && frame.event.type === 'stored' && frame.event.thread === 'append', stops);
    default:
      // A new sentence with "will" needs its own check here.
      return false;
  }
}
