/** Chooses the text that playback shows at Auto speed. */
import type { SessionState } from '#session';
import { type Frame, leaderOf } from '#sim';
import { failureReason, lostWriteHeadline, lostWriteIn, momentHeadline, type NarratedRun, ruleAtWork, stateText } from '#view/step';
import { type Catalogue, sentenceOf, withReferences } from '#view/text';
import { isHeadlineOver } from '../../state/playback-headline.ts';
import type { ShownNarration } from './use-narration.ts';

/** Returns the text for a frame that has no outcome. Its reason is that of a failed request, or the rule at work if one is true of this run. */
export function playbackNarration(run: NarratedRun, telling: SessionState['telling'], frame: Frame, text: Catalogue): ShownNarration {
  const { moment, isPrelude, comingScene } = telling;
  if (isPrelude) return { headline: sentenceOf(text.story.state.prelude), step: 0 };
  if (comingScene !== null) {
    const name = run.scenes?.find((scene) => scene.frame === comingScene.frame)?.name ?? '';
    return { headline: sentenceOf(text.story.state.nextScene(name)), step: 0 };
  }
  // The first candidates get their headline together, once the last of them has timed out.
  const isFirstElection = moment === null && leaderOf(frame) === undefined && frame.nodes.some(({ state }) => state === 'StateCandidate');
  if (isFirstElection) return { headline: sentenceOf(text.story.state.start), step: 0 };
  if (moment === null || isHeadlineOver(telling, frame, run)) return { headline: sentenceOf(stateText(text, frame)), step: 0 };
  const loss = lostWriteIn(run, moment, frame.number);
  const headline = loss === undefined ? momentHeadline(run, moment, withReferences(text)) : lostWriteHeadline(run, loss, text);
  const failure = failureReason(run, moment, text);
  const reason = failure ?? ruleAtWork(run, moment, text);
  return {
    headline: sentenceOf(headline),
    reason: reason === undefined ? undefined : sentenceOf(reason),
    waitsForReason: failure !== undefined || loss !== undefined,
    // A wait is no event that "Why?" could explain.
    step: moment.type === 'waiting' ? 0 : (loss ?? moment.frame),
  };
}
