/** The questions that Create offers at the step shown. */

import { type CardText, loadRunOptions, runScenario, suggestionsAt } from '#scenario';
import type { Session } from '#session';
import { features } from '#ui/installed-features.ts';
import type { CreateText } from '../text/index.ts';
import { logOffersOf } from './log-questions.ts';
import type { Offer } from './offer.ts';
import { decisionOffersOf, offerOf } from './run-questions.ts';

/** How far the run is played ahead: enough for a few elections and the repair of the logs. */
const FRAMES_PER_NODE = 120;

/** The questions about the step shown. The look ahead ends before the next command, which a student could not foresee. */
export async function offersOf(session: Session, text: CreateText): Promise<readonly Offer[]> {
  const scenario = session.portableScenario();
  const { cursor, region } = session.store.getState();
  const nextCommand = scenario.acts.find(({ after }) => after >= cursor)?.after ?? Number.POSITIVE_INFINITY;
  const { code, given, algorithm } = scenario.cluster;
  const last = Math.min(
    nextCommand,
    code?.recording?.frames ?? Number.POSITIVE_INFINITY,
    cursor + FRAMES_PER_NODE * session.frame(cursor).nodes.length,
  );
  const { frames } = runScenario(scenario, last, await loadRunOptions(scenario, features().loadProgram));
  const aboutRun = suggestionsAt(frames, cursor, region).map((suggestion) => offerOf(text, suggestion));
  // The answers about logs assume the unchanged rules.
  return code === undefined
    ? [...decisionOffersOf(text, frames, cursor), ...aboutRun, ...logOffersOf(text, session.frame(cursor), given, algorithm)]
    : aboutRun;
}

export function multipleChoiceCard({ create: { questions: words } }: CreateText): CardText {
  const choices = [1, 2].map((number) => ({ text: words.free.choice(number), rule: number === 1 ? 'correct' : 'wrong', reply: '' }));
  return { name: '', note: '', question: { text: words.free.text, choices }, explanation: '' };
}
