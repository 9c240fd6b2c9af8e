/** The narrator as a step sees it. */
import type { FrameNumber } from '#sim';
import type { Narrator, ToldOutcome } from '../../step/narrator.ts';
import type { NarratedRun } from '../../step/run.ts';
import { announcementAt } from '../commands/first-commands.ts';
import { lastingLag } from '../find/followers.ts';
import { campaigningOutsiders } from '../find/members.ts';
import { toldOutcomeAt } from '../range/scene-outcome.ts';
import { subjectOf } from '../subject.ts';
import { withOutcome } from '../words/outcome-text.ts';
import { Words } from '../words/words.ts';

function outcomeAt(run: NarratedRun, step: FrameNumber, isDetailed: boolean): ToldOutcome | undefined {
  const outcome = toldOutcomeAt(run, step, isDetailed);
  if (outcome === undefined) return undefined;
  const { subject, lostWrites } = subjectOf(run, outcome);
  return { from: outcome.from, subject, lostWrites, addTo: (own, options, text) => withOutcome(run, outcome, own, options, text) };
}

export const NARRATOR: Narrator<NarratedRun> = {
  outcomeAt,
  announcementAt,
  lastingTroubleAt: (run, step, text) => {
    const trouble = campaigningOutsiders(run, step) ?? lastingLag(run, step);
    return trouble && new Words(run, text).plain([trouble]);
  },
};
