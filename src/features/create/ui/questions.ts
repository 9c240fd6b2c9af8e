/** The questions that Create offers at the step shown. */

import { type CardText, loadRunOptions, runScenario, suggestionsAt } from '#scenario';
import type { Session } from '#session';
import { type FrameNumber, followsRaft } from '#sim';
import { features } from '#ui/installed-features.ts';
import type { CreateWords } from '../text/en.ts';
import type { CreateText } from '../text/index.ts';
import { logOffersOf } from './log-questions.ts';
import { type Offer, QUESTION_KINDS, type QuestionKind } from './offer.ts';
import { decisionOffersOf, offerOf } from './run-questions.ts';

/** How far the run is played ahead: enough for a few elections and the repair of the logs. */
const FRAMES_PER_NODE = 120;

export interface Offers {
  readonly offers: readonly Offer[];
  /** The step after which the next command is given, if that has ended the look ahead. */
  readonly commandAfter: FrameNumber | undefined;
}

/** The questions about the step shown. The look ahead ends before the next command, which a student could not foresee. */
export async function offersOf(session: Session, text: CreateText): Promise<Offers> {
  const scenario = session.portableScenario();
  const { cursor, region } = session.store.getState();
  const nextCommand = scenario.acts.find(({ after }) => after >= cursor)?.after ?? Number.POSITIVE_INFINITY;
  const { code } = scenario.cluster;
  const last = Math.min(
    nextCommand,
    code?.recording?.frames ?? Number.POSITIVE_INFINITY,
    cursor + FRAMES_PER_NODE * session.frame(cursor).nodes.length,
  );
  const { frames } = runScenario(scenario, last, await loadRunOptions(scenario, features().loadProgram));
  const aboutRun = suggestionsAt(frames, cursor, region).map((suggestion) => offerOf(text, suggestion, followsRaft(scenario.cluster)));
  // The answers about logs assume the unchanged rules.
  const offers =
    code === undefined
      ? [...decisionOffersOf(text, frames, cursor), ...aboutRun, ...logOffersOf(text, session.frame(cursor), scenario.cluster)]
      : aboutRun;
  return { offers, commandAfter: last === nextCommand ? nextCommand : undefined };
}

/** The kinds of question that the later run answers. */
const LOOKING_AHEAD: readonly QuestionKind[] = ['winner', 'vote', 'log'];

/** Returns the sentences that say how to get the kinds of question that are not offered. */
export function adviceOn(words: CreateWords['questions'], offered: readonly QuestionKind[], commandAfter?: FrameNumber): readonly string[] {
  const missing = QUESTION_KINDS.filter((kind) => !offered.includes(kind));
  const hidden = commandAfter === undefined ? [] : missing.filter((kind) => LOOKING_AHEAD.includes(kind));
  const advice = missing.flatMap((kind) => (hidden.includes(kind) ? [] : (words.missing[kind] ?? [])));
  return hidden.length === 0 ? advice : [words.commandFirst(commandAfter ?? 0), ...advice];
}

export function multipleChoiceCard({ create: { questions: words } }: CreateText): CardText {
  const choices = [1, 2].map((number) => ({ text: words.free.choice(number), rule: number === 1 ? 'correct' : 'wrong', reply: '' }));
  return { name: '', note: '', question: { text: words.free.text, choices }, explanation: '' };
}
