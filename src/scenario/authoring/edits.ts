/** The edits that an author makes by mouse. Each returns a new outline; none changes the run, except `withRun`. */
import type { FrameNumber } from '#sim';
import { actLine } from '../file/print.ts';
import type { Scenario } from '../scenario.ts';
import type { StageView } from '../stage-view.ts';
import { type Card, type CardText, groupsOf, movesRun, type Outline, type Row, type Scene, scenesIn } from './outline.ts';
import { partsOf, questionLines, sceneWords, withStepsSection } from './write-outline.ts';

/** The frame, view and region that the stage shows when a card is added. */
export interface Position {
  readonly frame: FrameNumber;
  readonly view: StageView;
  readonly region: number;
}

/** An outline, and the index among its scenes of the one that an edit has added or changed. */
interface Edited {
  readonly outline: Outline;
  readonly scene: number;
  /** The title and the note that a question has taken from its scene. */
  readonly cleared?: Pick<CardText, 'name' | 'note'>;
}

/** Returns the rows that replace a removed row: a `wait` if its step moves the run, because later steps may count from it. */
function remainderOf(row: Row): readonly Row[] {
  const { step, frame } = row;
  if (step === undefined || !movesRun(step)) return [];
  const wait = { ...step, action: { type: 'wait' } } as const;
  return [{ text: `${partsOf(row).prefix}wait`, role: 'run', step: wait, ...(frame !== undefined && { frame }) }];
}

function questionRows(scene: Scene): readonly Row[] {
  return scene.question === undefined ? [] : questionLines(scene.question).map((text) => ({ text, role: 'question', scene }));
}

/** Replaces a scene's data in all its rows. */
function replaceScene(rows: readonly Row[], before: Scene, after: Scene): readonly Row[] {
  return rows.map((row) => (row.scene === before ? { ...row, scene: after } : row));
}

function withoutQuestion(rows: readonly Row[], scene: Scene): readonly Row[] {
  const { question: _question, played: _played, ...rest } = scene;
  const kept = rows.flatMap((row) => (row.scene === scene && row.role === 'question' ? remainderOf(row) : [row]));
  return scene.name === '' && scene.note === '' ? withoutRowsOf(kept, scene) : replaceScene(kept, scene, rest);
}

function withoutRowsOf(rows: readonly Row[], scene: Scene): readonly Row[] {
  return rows.flatMap((row) => (row.scene === scene ? remainderOf(row) : [row]));
}

/** Removes scenes, with the questions that they answer and the unnamed scenes that answer theirs. */
function withoutScenes(rows: readonly Row[], isRemoved: (scene: Scene) => boolean): readonly Row[] {
  const scenes = scenesIn(rows);
  const isBareAnswer = (i: number): boolean => scenes[i - 1]?.question !== undefined && scenes[i]?.name === '' && !scenes[i]?.question;
  const removed = new Set(scenes.filter((scene, i) => isRemoved(scene) || (isBareAnswer(i) && isRemoved(scenes[i - 1] as Scene))));
  let kept = rows;
  for (const [i, scene] of scenes.entries()) {
    if (removed.has(scene)) kept = withoutRowsOf(kept, scene);
    else if (scene.question !== undefined && removed.has(scenes[i + 1] as Scene)) kept = withoutQuestion(kept, scene);
  }
  return kept;
}

export function removeCard(outline: Outline, { scene }: Card): Outline {
  return { ...outline, rows: withoutScenes(outline.rows, (each) => each === scene) };
}

/**
 * Makes the lesson's run that of `scenario`, which has the same frames up to `common`. Later steps and scenes are removed, and the later
 * commands of `scenario` are written as `step N:` lines.
 */
export function withRun(outline: Outline, scenario: Scenario, common: FrameNumber): Outline {
  const kept = withoutScenes(outline.rows, ({ frame }) => frame > common);
  const cut = kept.findIndex(({ frame }) => frame !== undefined && frame > common);
  const earlier = kept.filter((row, i) => cut < 0 || i < cut || (row.role !== 'run' && row.frame === undefined) || isRegionStep(row));
  // An instruction needs the command after it.
  const lastCommand = earlier.findLastIndex(({ step }) => step?.action.type === 'command');
  const { rows, end } = withStepsSection(earlier.filter(({ step }, i) => step?.action.type !== 'you' || i < lastCommand));
  let frame = 0;
  const commands = scenario.acts.flatMap((act): Row[] => {
    frame = Math.max(frame, act.after) + 1;
    return frame > common ? [{ text: actLine(act), role: 'run', frame }] : [];
  });
  return { ...outline, scenario, rows: rows.toSpliced(end, 0, ...commands) };
}

/** `region` steps do not move the run, and the scenes that stay may need them. */
const isRegionStep = ({ step }: Row): boolean => step?.action.type === 'region' && step.moment.type === 'now';

/**
 * Adds a card in the order of time. `answerFrame`: where its question is answered. A question joins a lone scene at the same frame,
 * and replaces that scene's title and note, which could answer it.
 */
export function addCard(outline: Outline, position: Position, text: CardText, answerFrame = position.frame): Edited {
  const { name, note, question, explanation = '' } = text;
  const loneIn = (all: readonly Row[]): Scene | undefined =>
    question && groupsOf(all).find(([first, second]) => first?.frame === position.frame && first.isMovable && !second)?.[0];
  const joined = loneIn(outline.rows);
  const cleared = joined && (joined.name || joined.note) && { cleared: { name: joined.name, note: joined.note } };
  const { rows, start } = withStepsSection(joined ? withSceneText(outline.rows, joined, name, note) : outline.rows);
  const lone = loneIn(rows);
  const scene: Scene = { ...(lone ?? { ...position, name, note, isMovable: true }), ...(question && { question }) };
  const answer: Scene = { ...position, view: scene.view, frame: answerFrame, name: '', note: explanation, isMovable: true };
  const added: Row[] = [
    ...(lone ? [] : [{ text: '', role: 'scene', scene } as const]),
    ...questionRows(scene),
    ...(question ? [{ text: '', role: 'scene', scene: answer } as const] : []),
  ];
  const index = lone ? rows.findIndex((row) => row.scene === lone && row.role === 'scene') + 1 : indexFor(rows, start, position.frame);
  // A `point` step after the scene must stay before the answer.
  const after = lone ? Math.max(index, rows.findLastIndex((row) => row.scene === lone) + 1) : index;
  const all = (lone ? replaceScene(rows, lone, scene) : rows).toSpliced(after, 0, ...added);
  return { outline: { ...outline, rows: all }, scene: scenesIn(all).indexOf(scene), ...cleared };
}

/** The index after the last row that happens by `frame`, but never within a group of scenes. */
function indexFor(rows: readonly Row[], start: number, frame: FrameNumber): number {
  const timeOf = (row: Row): number => (row.role === 'scene' ? row.scene?.frame : row.frame) ?? Number.POSITIVE_INFINITY;
  const index = Math.max(start, rows.findLastIndex((row) => timeOf(row) <= frame) + 1);
  const around = groupsOf(rows)
    .map((group) => spanOf(rows, group))
    .find(([first, end]) => first < index && index < end);
  return around?.[1] ?? index;
}

/** The index of the first row of a group, and the index after its last. */
function spanOf(rows: readonly Row[], group: readonly Scene[]): readonly [number, number] {
  const isOwn = ({ scene }: Row): boolean => scene !== undefined && group.includes(scene);
  return [rows.findIndex(isOwn), rows.findLastIndex(isOwn) + 1];
}

/** Rewrites the texts of a card. Its moments, conditions and comments stay. */
export function updateCard(outline: Outline, card: Card, { name, note, question, explanation }: CardText): Outline {
  let rows = withSceneText(outline.rows, card.scene, name, note);
  if (card.answer !== undefined) rows = withSceneText(rows, card.answer, '', explanation ?? '');
  const isQuestion = (row: Row): boolean => row.role === 'question' && row.scene?.question === card.scene.question;
  const first = rows.findIndex(isQuestion);
  const ask = rows[first];
  if (question === undefined || ask === undefined || question === card.question) return { ...outline, rows };
  const [askLine = '', ...choiceLines] = questionLines(question);
  const { prefix, comment } = partsOf(ask);
  const choices = choiceLines.map((text): Row => ({ text, role: 'question', ...(ask.scene && { scene: ask.scene }) }));
  const others = rows.filter((row, i) => i === first || !isQuestion(row));
  return { ...outline, rows: others.toSpliced(first, 1, { ...ask, text: prefix + askLine + comment }, ...choices) };
}

function withSceneText(rows: readonly Row[], scene: Scene, name: string, note: string): readonly Row[] {
  if (scene.name === name && scene.note === note) return rows;
  const changed = { ...scene, name, note };
  return replaceScene(rows, scene, changed).map((row) => {
    if (row.scene !== changed || row.role !== 'scene' || row.text === '') return row;
    const { prefix, action, comment } = partsOf(row);
    return { ...row, text: prefix + sceneWords(changed, action.slice(0, action.indexOf('"')).trim()) + comment };
  });
}

/**
 * Swaps a card with its neighbour; cards that a question joins move together. Returns undefined if that is not possible.
 * A card keeps its step of the run, so a lesson may go back in time.
 */
export function moveCard(outline: Outline, { scene }: Card, direction: -1 | 1): Outline | undefined {
  const groups = groupsOf(outline.rows);
  const index = groups.findIndex((group) => group.includes(scene)) + Math.min(0, direction);
  const [upper, lower] = [groups[index], groups[index + 1]];
  if (upper === undefined || lower === undefined) return undefined;
  // Moving down is safer: every name that a question uses is still defined before it.
  const moved = [upper, lower].find((group) => group.every(({ isMovable }) => isMovable));
  if (moved === undefined) return undefined;
  const isMoved = (row: Row): boolean => row.scene !== undefined && moved.includes(row.scene);
  const block = outline.rows.filter((row) => isMoved(row) && row.role !== 'view').map(detached);
  const rest = outline.rows.flatMap((row) => (isMoved(row) ? remainderOf(row) : [row]));
  const target = moved === upper ? spanOf(rest, lower)[1] : spanOf(rest, upper)[0];
  return { ...outline, rows: rest.toSpliced(target, 0, ...block) };
}

/** The row in a form that can stand anywhere: a scene at its numbered step, and any other step without its moment. */
function detached(row: Row): Row {
  const { role, scene, step } = row;
  if (step === undefined || (role === 'scene' ? step.moment.type === 'step' : !movesRun(step))) return row;
  return { text: role === 'scene' ? '' : partsOf(row).action, role, ...(scene && { scene }) };
}
