/** The facts that the reason of a scene may read, and the helpers that join its sentences. */
import { type Frame, followsRaft } from '#sim';
import { lettersOf } from '../../../drawing/index.ts';
import type { Catalogue } from '../../../text/catalogue.ts';
import { sentenceOf } from '../../../text/references.ts';
import { sentences } from '../../context.ts';
import type { Told } from '../../outcome/changes.ts';
import type { Outcome } from '../../outcome/outcome.ts';
import { keepsCommits } from '../../outcome/request-text.ts';
import type { NarratedRun } from '../../run.ts';
import type { Findings } from '../findings.ts';

export interface SceneScope extends Findings, Omit<Outcome, 'state'> {
  readonly run: NarratedRun;
  /** The frame of the step `to`. */
  readonly frame: Frame;
  readonly text: Catalogue;
  /** The changes that each candidate sentence has declared. Only the candidates that reach the caption count. */
  readonly declared: Map<string, Told>;
}

/** A sentence, or undefined if the frames have no evidence for it. */
export type Candidate = string | undefined;

/** A longer reason would not fit below the headline. */
export const MOST_LETTERS = 170;

/** Returns the first sentence, followed by the first of the other candidates that has evidence and fits. */
export function twoSentences({ text }: Pick<SceneScope, 'text'>, first: Candidate, seconds: readonly Candidate[]): Candidate {
  const reasons = seconds.filter((second) => second !== undefined).map((second) => sentences({ text }, first, second) as string);
  return reasons.find((reason) => lettersOf(sentenceOf(reason).text) <= MOST_LETTERS) ?? first;
}

/** Returns the sentence, and notes which changes it tells, so that the caption need not repeat them. */
export function telling({ declared }: SceneScope, told: Told, sentence: string): string {
  declared.set(sentence, told);
  return sentence;
}

/** True if a sentence may rely on Raft's rules. */
export function isSound({ run, frame }: SceneScope): boolean {
  return followsRaft(run.setup()) && keepsCommits(frame);
}

export function interruption({ scene, text }: SceneScope): Candidate {
  return scene?.isInterrupted ? text.scenes.reason.interrupted : undefined;
}
