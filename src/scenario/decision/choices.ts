/** A decision as a multiple-choice question, for slides and graded lessons. */
import { Random } from '#raft';
import { mixText } from '#sim';
import type { Choice } from '../file/lesson.ts';
import type { LessonStep } from '../file/run-result.ts';
import { shuffled } from '../shuffled.ts';
import { actionOf, type Decision, majorityIndex, type NodeAction } from './decision.ts';
import { ACTION_PARTS, differingParts, wrongParts } from './judge.ts';
import { actionText, correctionsOf, decisionWords, ruleOf } from './sentences.ts';

type Mistake = Partial<NodeAction>;

/** Two usual mistakes that are independent of each other. */
function usualMistakes(decision: Decision): readonly [Mistake, Mistake] {
  const { kind, key, input, node } = decision;
  const before = actionOf(decision);
  const request = input.type === 'appendEntries' ? input.args : undefined;
  const sent = 'args' in input ? input.args.term : key.term;
  const term = { term: key.term > before.term ? before.term : sent < key.term ? sent : key.term + 1 };
  const reply = { accepts: !key.accepts };
  const end = (request?.prevLogIndex ?? 0) + (request?.entries.length ?? 0);
  const commit = { commit: key.commit > before.commit ? before.commit : end };
  switch (kind) {
    case 'append':
      return [{ ...reply, stored: 0 }, commit];
    case 'follow-commit':
      return [reply, commit];
    case 'conflict':
      return [reply, { kept: before.kept, stored: 0 }];
    case 'keep-heartbeat':
    case 'keep-late':
      return [reply, { kept: end }];
    case 'commit':
      return [commit, { next: key.match }];
    case 'wait-for-own-term':
      return [{ commit: majorityIndex(decision, key.match) }, { next: key.match }];
    case 'lower-next':
      return [{ next: before.next }, { role: 'follower' }];
    case 'wait-for-majority':
      return [{ commit: key.match }, { next: key.match }];
    case 'wait-for-votes':
    case 'vote-denied':
    case 'ignore-old-reply':
      return [{ role: key.role === 'leader' ? 'follower' : 'leader' }, term];
    case 'follow-leader':
    case 'step-down':
    case 'win':
      return [{ role: before.role }, term];
    case 'timeout':
      return [term, { vote: 0 }];
    case 'restart':
      return [{ vote: key.vote === 0 ? node : 0 }, before.commit > 0 ? { commit: before.commit } : { term: 0 }];
    default:
      return [{ ...reply, stored: request?.entries.length ?? 0 }, term];
  }
}

/** The correct action, each mistake, and both together. Every value occurs twice, so no choice stands out. */
export function choicesOf(decision: Decision, language: string): readonly Choice[] {
  const { key, state, input, frame } = decision;
  const words = decisionWords(language);
  const [first, second] = usualMistakes(decision);
  const all = [key, { ...key, ...first }, { ...key, ...second }, { ...key, ...first, ...second }];
  const actions = all.filter((action, at) => all.findIndex((other) => differingParts(decision, action, other).length === 0) === at);
  const parts = ACTION_PARTS[input.type].filter((part) => actions.some((action) => differingParts(decision, action, key).includes(part)));
  return shuffled(actions, new Random(mixText(frame, decision.kind), state.currentTerm, state.entries.length)).map((action) => ({
    text: actionText(words, decision, action, parts),
    node: 0,
    isRight: wrongParts(decision, action).length === 0,
    reply: words.sentences(correctionsOf(words, decision, action).filter((sentence) => sentence !== ruleOf(words, decision))),
  }));
}

/** Gives each decision its choices. The scene that answers it gets the rule, unless it has a note. */
export function wordDecisions(steps: readonly LessonStep[], language: string): readonly LessonStep[] {
  return steps.map((step, at) => {
    const { question, note } = step;
    const answered = steps[at - 1]?.question?.decision;
    return {
      ...step,
      note: answered !== undefined && note === '' ? ruleOf(decisionWords(language), answered) : note,
      ...(question?.decision && { question: { ...question, choices: choicesOf(question.decision, language) } }),
    };
  });
}
