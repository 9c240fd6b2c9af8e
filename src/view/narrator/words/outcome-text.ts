/** Words a narration for the caption and the summary, and combines it with the sentences of its step. */

import type { Command, FrameNumber } from '#sim';
import { sentences } from '../../step/context.ts';
import type { OutcomeLine, OutcomeText, RemedyButton, StepSentences } from '../../step/narrator.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { sentenceOf } from '../../text/references.ts';
import { type Caption, choose } from '../choose/choose.ts';
import { SCENE_POLICY } from '../choose/policies.ts';
import type { Claim } from '../claims/claim.ts';
import { keyStepFindings } from '../find/key-steps.ts';
import type { Line } from '../find/lines.ts';
import { isBrief } from '../find/range.ts';
import type { Outcome, SettledState } from '../range/outcome.ts';
import { captionOf, tell } from '../tell.ts';
import { halvesOfHeadline } from './halves.ts';
import { Words } from './words.ts';

export interface SceneText {
  readonly headline: string;
  /** The headline as two sentences, if it consists of two claims. */
  readonly halves?: readonly string[] | undefined;
  readonly reason: string | undefined;
  readonly furtherNews: string | undefined;
}

export function sceneText(run: NarratedRun, outcome: Outcome, text: Catalogue): SceneText {
  const words = new Words(run, text);
  return captionText(captionOf(run, outcome, words), words);
}

/** Tells a scene of an etcd cluster. Returns undefined if nothing has happened in it. */
export function keyStepText(run: NarratedRun, from: FrameNumber, to: FrameNumber, text: Catalogue): SceneText | undefined {
  const words = new Words(run, text);
  const findings = keyStepFindings(run, from, to);
  return findings && captionText(choose(findings, SCENE_POLICY, words), words);
}

function captionText({ headline, reason, further }: Caption, words: Words): SceneText {
  return {
    headline: words.headline(headline).text,
    halves: halvesText(headline, words),
    reason: words.plain(reason),
    furtherNews: words.plain(further),
  };
}

function halvesText(headline: readonly Claim[], words: Words): SceneText['halves'] {
  return halvesOfHeadline(headline)?.map((claim) => words.headline([claim]).text);
}

/** With `isWhole`, the outcome has its lines even if the steps have little history. */
export function describeOutcome(run: NarratedRun, outcome: Outcome, text: Catalogue, { isWhole = false } = {}): OutcomeText {
  const words = new Words(run, text);
  const { range, headline, reason, further, lines } = tell(run, outcome, words);
  const { state, scene } = range;
  const now = lines.find(({ subject }) => subject === 'now');
  const hasLines = isWhole || scene !== undefined || !isBrief(range);
  const gist = [...reason, ...further];
  const isUrgent = [...headline, ...gist].some((claim) => claim.isUrgent);
  const isPromise = (claim: Claim): boolean => claim.type === 'statement' && claim.statement === 'leader-stays';
  const explainable = headline.filter(({ about }) => about?.step !== undefined);
  // A lost write is the point of its scene, wherever the headline names it.
  const decisive = explainable.find(({ about }) => about?.lostWrites?.length) ?? explainable[0];
  return {
    headline: words.headline(headline),
    halves: halvesText(headline, words),
    now: now && words.sentences(now.claims),
    nowWithoutPromise: now && words.sentences(now.claims.filter((claim) => !isPromise(claim))),
    since: words.own.since(range.from),
    gist:
      scene !== undefined || further.length > 0 || (hasLines && gist.length > 0) ? { text: words.sentences(gist), isUrgent } : undefined,
    lines: hasLines ? lines.map((line) => lineText(line, words)) : [],
    // In an earlier scene, a remedy would replace the commands that follow.
    remedy: state && scene?.isLast !== false ? remedyButton(state, words, text) : undefined,
    hasViolation: range.summary.violations.length > 0,
    isHealthy: state?.type === 'healthy' && now?.isStuck !== true,
    scene,
    decisiveStep: scene && decisive?.about?.step,
  };
}

export function keyOf({ subject }: Pick<Line, 'subject'>): string {
  return typeof subject === 'string' ? subject : `request ${subject.frame}`;
}

function lineText(line: Line, words: Words): OutcomeLine {
  return { key: keyOf(line), label: words.label(line.subject), text: words.sentences(line.claims), step: line.step };
}

function remedyButton(state: SettledState, { own }: Words, { story }: Catalogue): RemedyButton | undefined {
  const { remedy } = state;
  if (remedy === undefined) return undefined;
  if (remedy === 'write') return { label: story.acts.write, commands: 'write' };
  if (remedy === 'heartbeat')
    return 'leader' in state ? { label: own.heartbeatButton, commands: [{ type: 'timeout', node: state.leader.id }] } : undefined;
  const commands = [
    ...remedy.restart.map((node): Command => ({ type: 'restart', node })),
    ...remedy.resume.map((node): Command => ({ type: 'resume', node })),
    ...(remedy.heals ? [{ type: 'heal-all' } as const] : []),
  ];
  return { label: sentenceOf(own.repairButton(remedy)).text, commands };
}

/** An outcome replaces the sentence of a routine event, and stands above that of a key event. */
export function withOutcome(
  run: NarratedRun,
  step: FrameNumber,
  described: OutcomeText,
  own: StepSentences,
  { isKey, isDetailed }: { readonly isKey: boolean; readonly isDetailed: boolean },
  text: Catalogue,
): StepSentences {
  const words = new Words(run, text);
  const isViolation = run.frame(step).violations.length > run.frame(step - 1).violations.length;
  const eventText = sentences({ text }, own.headline.text, isDetailed ? own.reason?.text : undefined) ?? '';
  // The reason of a violation says how it came about, and its headline is the outcome's own.
  const label = words.label(isViolation ? 'cause' : 'event');
  const event = { key: 'event', label, text: sentenceOf(isViolation ? (own.reason?.text ?? eventText) : eventText), step };
  const repeatsHeadline = described.scene !== undefined && eventText === described.headline.text;
  return {
    ...own,
    headline: described.headline,
    reason: isViolation ? own.reason : described.now,
    event: isKey && !isViolation && !repeatsHeadline ? sentenceOf(words.own.lastEvent(eventText)) : undefined,
    outcome: isKey && described.lines.length > 0 ? { ...described, lines: [...described.lines, event] } : described,
  };
}
