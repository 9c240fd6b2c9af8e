/** Lets the run answer a lesson's question. */
import { NONE } from '#raft';
import type { ClusterSetup, Frame } from '#sim';
import { decisionsIn, isMinor } from '../decision/decision.ts';
import type { Claim, Observation } from './expect.ts';
import { answered, type Question } from './lesson.ts';
import { type OpenQuestion, Trouble } from './run-state.ts';

/** `observe` shows the frame of the answering scene to a condition. Throws Trouble if the question has no fair answer there. */
export function answerQuestion(
  open: OpenQuestion,
  frames: readonly Frame[],
  observe: (claim?: Claim) => Observation,
  cluster: ClusterSetup,
): Question {
  const { ask, line, frame, decider } = open;
  const { frame: head, who: find } = observe(ask.node);
  if (decider !== undefined) {
    const own = decisionsIn(frames, frame, head.number).filter(({ node }) => node === decider);
    const decision = own.find((each) => !isMinor(each)) ?? own[0];
    if (decision === undefined) throw new Trouble('no-decision', `${decider}`, line);
    return { text: ask.question, frame, choices: [], decision };
  }
  const question = answered(ask, frame, observe, cluster);
  const right = question.choices.filter(({ isRight }) => isRight).length;
  const isFair = ask.node === undefined ? right === 1 : right > 0 && right < question.choices.length;
  if (!isFair) throw new Trouble('answers', `${right}`, line);
  const replied = ask.choices.map(({ who }) => who && find(who));
  if (question.choices.some(({ isRight, node }) => isRight && node !== NONE && replied.includes(node)))
    throw new Trouble('right-reply', '', line);
  return question;
}
