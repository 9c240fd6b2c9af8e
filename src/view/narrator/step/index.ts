/** The narrator as a step sees it. */
import type { FrameNumber } from '#sim';
import type { Narrator, OutcomeText, ToldOutcome } from '../../step/narrator.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { announcementAt } from '../commands/first-commands.ts';
import { lastingLag } from '../find/followers.ts';
import { campaigningOutsiders } from '../find/members.ts';
import { toldOutcomeAt } from '../range/scene-outcome.ts';
import { subjectOf } from '../subject.ts';
import { describeOutcome, withOutcome } from '../words/outcome-text.ts';
import { Words } from '../words/words.ts';

function outcomeAt(run: NarratedRun, step: FrameNumber, isDetailed: boolean): ToldOutcome | undefined {
  const outcome = toldOutcomeAt(run, step, isDetailed);
  if (outcome === undefined) return undefined;
  const { subject, lostWrites } = subjectOf(run, outcome);
  // The caption, the logs and the messages each ask for the step's sentences.
  const texts = new WeakMap<Catalogue, OutcomeText>();
  const addTo: ToldOutcome['addTo'] = (own, options, text) => {
    const described = texts.get(text) ?? describeOutcome(run, outcome, text);
    texts.set(text, described);
    return withOutcome(run, outcome.to, described, own, options, text);
  };
  return { from: outcome.from, subject, lostWrites, addTo };
}

export const NARRATOR: Narrator<NarratedRun> = {
  outcomeAt,
  announcementAt,
  lastingTroubleAt: (run, step, text) => {
    const trouble = campaigningOutsiders(run, step) ?? lastingLag(run, step);
    return trouble && new Words(run, text).plain([trouble]);
  },
};
