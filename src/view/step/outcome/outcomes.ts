/** All that a step needs to state an outcome, as one value. A run without it has no outcomes. */

import { commitAt } from '../../summary/summary.ts';
import { consequenceAt } from '../manual/consequence.ts';
import { announcementAt } from '../scenes/first-commands.ts';
import { toldOutcomeAt } from '../scenes/scene-outcome.ts';
import { sceneSubject } from '../scenes/scene-subject.ts';
import { lostWritesOf } from './headline.ts';
import { lastingLagText } from './lag-text.ts';
import { standingOutcomeStep } from './outcome-at.ts';
import { hasEnded, outcomeSearch } from './search.ts';
import { withOutcome } from './with-outcome.ts';

export const OUTCOMES = {
  at: toldOutcomeAt,
  subject: sceneSubject,
  addTo: withOutcome,
  standingStep: standingOutcomeStep,
  search: outcomeSearch,
  hasEnded,
  lostWrites: lostWritesOf,
  commitAt,
  lastingLagText,
  consequenceAt,
  announcementAt,
};

export type Outcomes = typeof OUTCOMES;
