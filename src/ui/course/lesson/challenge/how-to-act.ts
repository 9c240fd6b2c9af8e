/**
 * Words a challenge's advice on how to give commands.
 *
 * The advice names a command only if the task asks for it, because any other example could be a wrong move. It never depends on the
 * file's solution, which it would give away when the challenge is homework. It describes a control and orders no move,
 * because the page cannot know which move comes next.
 */

import type { NodeId } from '#raft';
import { allowsCommand, type ScenarioFile } from '#scenario';
import type { Command } from '#sim';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';

/** The parts of a challenge that the advice may read. */
export type Task = Pick<ScenarioFile, 'course' | 'view'>;

interface Situation {
  readonly isTouchScreen: boolean;
  readonly isManual: boolean;
  /** The picture shows a message that the player can deliver or drop. */
  readonly hasWaitingMessage: boolean;
}

/** The wordings with which an English task asks for each command. A task in another language gets the general advice. */
const REQUESTS = {
  put: /^write\b/i,
  crash: /^crash\b/i,
  timeout: /^time out\b|\b(?:which nodes?|make (?:it|them|a node|node \d+)) times? out\b/i,
  deliver: /^deliver\b|\bmessages? (?:to deliver|arrives?)\b/i,
} as const;

const NEGATION = /\b(?:not|never|without|no)\b|n[’']t\b/i;

/** The commands that only a panel offers. */
const MEMBER_VERBS: readonly string[] = ['add-machine', 'conf-change'];

/** A challenge spares at most one node, so two nodes stand for all. */
const NODES = [1, 2];

/** The commands that a node offers when it is selected. */
function nodeCommands(node: NodeId, isManual: boolean): readonly Command[] {
  return [
    { type: 'crash', node },
    { type: 'pause', node },
    { type: isManual ? 'timeout' : 'campaign', node },
  ];
}

/** Returns the advice for the start of a challenge. */
export function howToBegin(text: Catalogue, task: Task, situation: Situation): string {
  const { howToAct: words } = COURSE_WORDS[text.language].course;
  const { isTouchScreen, isManual, hasWaitingMessage } = situation;
  if (task.view?.name === 'etcd') return words.terminal;

  const onNode = isTouchScreen ? words.tapExample : words.clickExample;
  if (asksFor(task, 'crash')) return onNode(text.views.shortActs.crash);
  if (asksFor(task, 'put')) return words.write(text.views.shortActs.write);
  if (isManual && asksFor(task, 'timeout')) return onNode(text.network.menu.short.timeout);
  if (hasWaitingMessage) return howToChooseMessage(text, task, isTouchScreen);

  return whereCommandsAre(text, task, situation);
}

/** Returns the advice once the player has begun. `given` holds the player's commands, and `unmetGoal` explains what the attempt lacks. */
export function howToContinue(text: Catalogue, task: Task, situation: Situation, given: readonly Command[], unmetGoal: string): string {
  const { howToAct: words } = COURSE_WORDS[text.language].course;
  const hasWritten = given.some((command) => command.type === 'request' && command.op.type === 'put');
  // Until the write exists, an explanation of the goal would describe an entry that is not there.
  if (task.view?.name !== 'etcd' && asksFor(task, 'put') && !hasWritten) return words.write(text.views.shortActs.write);
  // A player who has chosen one message knows how to choose the next.
  const hasChosenMessage = given.some(({ type }) => type === 'deliver' || type === 'drop');
  if (!situation.hasWaitingMessage || hasChosenMessage) return unmetGoal;
  const howToChoose = howToChooseMessage(text, task, situation.isTouchScreen);
  // The player needs the unmet goal in order to choose the right message.
  return unmetGoal === '' ? howToChoose : words.both(unmetGoal, howToChoose);
}

/** Returns the general advice, which names the places of the allowed commands, but no command. */
function whereCommandsAre({ language }: Catalogue, { course }: Task, { isTouchScreen, isManual }: Situation): string {
  const {
    course: { howToAct: words },
  } = COURSE_WORDS[language];
  const memberVerbs = course.may?.filter((verb) => MEMBER_VERBS.includes(verb)) ?? [];
  if (memberVerbs.length === course.may?.length) return words.details;
  const hasMembers = memberVerbs.length > 0;
  const hasNodeCommands = NODES.flatMap((node) => nodeCommands(node, isManual)).some((command) => allowsCommand(course, command));
  if (!hasNodeCommands) return hasMembers ? words.buttonsOrDetails : words.buttons;
  const select = isTouchScreen ? words.tapNode : words.clickNode;
  if (hasMembers) return words.both(select, words.moreInDetails);
  return words.both(select, isManual ? words.manual : words.more);
}

/** Returns the advice for a message that waits in manual mode. */
export function howToChooseMessage(text: Catalogue, task: Task, isTouchScreen: boolean): string {
  const { howToAct: words } = COURSE_WORDS[text.language].course;
  if (asksFor(task, 'deliver')) return isTouchScreen ? words.tapToDeliver : words.clickToDeliver;
  return isTouchScreen ? words.tapMessage : words.pointAtMessage;
}

/** Returns true if the challenge allows the command, and a sentence of its task requests it without a negation before it. */
function asksFor({ course }: Task, verb: keyof typeof REQUESTS): boolean {
  if (course.may !== undefined && !course.may.includes(verb)) return false;
  const sentences = (course.goal ?? '').split(/[.!?;:]\s+/);
  return sentences.some((sentence) => {
    const request = REQUESTS[verb].exec(sentence);
    return request !== null && !NEGATION.test(sentence.slice(0, request.index));
  });
}
