/**
 * A lesson's text as the editing tools see it: its lines, each with the step that it holds, and its cards. A card is a scene with its
 * question. The text stays the only stored form, so hand-written lines and comments survive every edit by mouse.
 */
import type { FrameNumber } from '#sim';
import type { Question } from '../file/lesson.ts';
import type { FileStep, ScenarioFile } from '../file/read.ts';
import type { FileRun } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';
import { defaultView, type StageView } from '../stage-view.ts';

export interface ChoiceText {
  /** Empty in a question about a node. */
  readonly text: string;
  /** `correct`, `wrong` or `if CONDITION`; in a question about a node, a node or `else`. */
  readonly rule: string;
  readonly reply: string;
}

export interface QuestionText {
  readonly text: string;
  /** The author has chosen to show the scene's title and note beside the question. */
  readonly keepsText?: boolean;
  /** Present if the question is answered by clicking a node, or by deciding for one. */
  readonly condition?: string;
  readonly choices: readonly ChoiceText[];
}

/** The fields that an author can change in a card's form. */
export interface CardText {
  readonly name: string;
  readonly note: string;
  readonly question?: QuestionText;
  /** The note of the unnamed scene that answers the question. Absent if the answering scene is a card of its own. */
  readonly explanation?: string;
}

export interface Scene {
  readonly frame: FrameNumber;
  readonly name: string;
  /** As it is written. */
  readonly note: string;
  /** As students read it, with its explanation filled in. Absent until the scene has been played. */
  readonly shownNote?: string;
  readonly view: StageView;
  readonly region: number;
  readonly question?: QuestionText;
  /** The question with its answer, as the run gave it. */
  readonly played?: Question;
  /** Where answers are hidden, the scene's text is omitted. */
  readonly mayTellAnswer?: true | undefined;
  /** False if the scene depends on the commands that follow it, so that it cannot move. */
  readonly isMovable: boolean;
}

export interface Row {
  readonly text: string;
  /** `run`: a step that belongs to no scene. `detail`: `you` or `point`. `other`: the head, comments and other sections. */
  readonly role: 'other' | 'run' | 'view' | 'scene' | 'question' | 'detail';
  readonly scene?: Scene;
  readonly step?: FileStep;
  /** For a step that moves the run: the newest frame after it. */
  readonly frame?: FrameNumber;
}

export interface Outline {
  readonly rows: readonly Row[];
  readonly scenario: Scenario;
  readonly title: string;
  /** The view before the first `view` step. */
  readonly openingView: StageView;
  /** The file's comparison. */
  readonly versus?: string | undefined;
}

export interface Card extends CardText {
  readonly scene: Scene;
  /** The unnamed scene that answers the question. */
  readonly answer?: Scene;
  /** The line of the scene in the text, from 1. */
  readonly line: number;
}

export const linesOf = (source: string): string[] => source.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);

/** Whether a step lets time pass or gives a command. A scene written as `step N: scene …` does neither. */
export function movesRun({ moment, action }: FileStep): boolean {
  if (action.type === 'beat' && moment.type === 'step') return false;
  if (action.type === 'wait' && action.micros !== undefined) return true;
  return moment.type !== 'now' || action.type === 'command' || (action.type === 'expect' && action.by !== undefined);
}

/** `run` must be the complete run of `file`, which was read from `source`. */
export function outlineOf(source: string, file: ScenarioFile, run: FileRun): Outline {
  const openingView = file.view ?? defaultView(file.cluster);
  const scenes = scenesOf(file, run, openingView);
  const rowsByLine = linesOf(source).map((text): Row[] => [{ text, role: 'other' }]);
  let count = 0;
  for (const [i, step] of file.steps.entries()) {
    const { line, action } = step;
    if (action.type === 'beat') count += 1;
    const role = ROLES[action.type] ?? 'run';
    const scene = role === 'run' ? undefined : scenes[role === 'view' ? count : Math.max(0, count - 1)];
    const rows = rowsByLine[line - 1] ?? [];
    const frame = movesRun(step) ? run.stepFrames[i] : undefined;
    const row: Row = { text: rows.at(-1)?.text ?? '', role, step, ...(scene && { scene }), ...(frame !== undefined && { frame }) };
    // The scene that the reader adds before a first question has no line yet; it gets one when the outline is written.
    if (step.text === '') rows.unshift({ text: '', role, ...(scene && { scene }) });
    else rows.splice(-1, 1, row);
    for (const choice of action.type === 'ask' ? action.choices : [])
      rowsByLine[choice.line - 1] = [{ text: rowsByLine[choice.line - 1]?.[0]?.text ?? '', role, ...(scene && { scene }) }];
  }
  return {
    rows: rowsByLine.flat(),
    scenario: run.scenario,
    title: file.title,
    openingView,
    ...(file.versus !== undefined && { versus: file.versus }),
  };
}

const ROLES: Partial<Record<FileStep['action']['type'], Row['role']>> = {
  beat: 'scene',
  view: 'view',
  ask: 'question',
  you: 'detail',
  point: 'detail',
};

function scenesOf(file: ScenarioFile, run: FileRun, openingView: StageView): readonly Scene[] {
  const questions = new Map<number, QuestionText>();
  let index = -1;
  for (const { action } of file.steps) {
    if (action.type === 'beat') index += 1;
    if (action.type !== 'ask') continue;
    const choices = action.choices.map(({ text, rule, reply }) => ({ text, rule, reply }));
    const { question: text, condition, keepsText } = action;
    questions.set(index, { text, ...(keepsText && { keepsText }), ...(condition !== '' && { condition }), choices });
  }
  const written = file.steps.flatMap(({ action }) => (action.type === 'beat' ? [action] : []));
  return run.steps.map(({ frame, note: shownNote, view = openingView, region = 1, question: played, you, inside, mayTellAnswer }, i) => {
    const question = questions.get(i);
    const { name = '', note = '' } = written[i] ?? {};
    const isMovable = you === undefined && inside === undefined && (played?.frame ?? frame) === frame;
    return {
      frame,
      name,
      note,
      shownNote,
      view,
      region,
      isMovable,
      ...(mayTellAnswer && { mayTellAnswer }),
      ...(question && { question }),
      ...(played && { played }),
    };
  });
}

export function scenesIn(rows: readonly Row[]): readonly Scene[] {
  return rows.flatMap(({ role, scene }) => (role === 'scene' && scene ? [scene] : []));
}

export function cardsOf({ rows }: Outline): readonly Card[] {
  const scenes = scenesIn(rows);
  const isBareAnswer = (i: number): boolean => scenes[i - 1]?.question !== undefined && scenes[i]?.name === '' && !scenes[i]?.question;
  return scenes.flatMap((scene, i) => {
    if (isBareAnswer(i)) return [];
    const { name, note, question } = scene;
    const answer = isBareAnswer(i + 1) ? scenes[i + 1] : undefined;
    const line = rows.find((row) => row.scene === scene && row.role !== 'view' && row.step)?.step?.line ?? 1;
    return [{ scene, line, name, note, ...(question && { question }), ...(answer && { answer, explanation: answer.note }) }];
  });
}

/** Scenes that must stay together, because each but the last asks a question that the next answers. */
export function groupsOf(rows: readonly Row[]): readonly (readonly Scene[])[] {
  const groups: Scene[][] = [];
  for (const scene of scenesIn(rows)) {
    const last = groups.at(-1);
    if (last?.at(-1)?.question === undefined) groups.push([scene]);
    else last.push(scene);
  }
  return groups;
}
