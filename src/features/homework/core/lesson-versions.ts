/** Compares an assignment's copy of a lesson with the edited lesson, by what decides the scores. */
import type { ProgramLoader } from '#scenario';
import { digestOf } from './question-identity.ts';
import { BrokenLessonError, sectionOf } from './worksheet.ts';

export interface KeyChange {
  /** The index of the item. */
  readonly position: number;
  /** The text of the edited lesson. */
  readonly source: string;
  /** The edited lesson has an error, so its questions are not known. */
  readonly isBroken: boolean;
  /** Changes when the questions or keys of either text change. */
  readonly digest: string;
}

async function identitiesOf(source: string, loadProgram: ProgramLoader): Promise<string | undefined> {
  try {
    const { tasks } = await sectionOf({ type: 'lesson', source }, 1, 'en', loadProgram);
    return JSON.stringify(tasks.map(({ identity }) => identity));
  } catch (error) {
    if (error instanceof BrokenLessonError) return undefined;
    throw error;
  }
}

/** Returns undefined if both texts have the same questions and keys, as they do after a note is reworded. */
export async function keyChangeOf(
  position: number,
  copy: string,
  source: string,
  loadProgram: ProgramLoader,
): Promise<KeyChange | undefined> {
  const [before, after] = [await identitiesOf(copy, loadProgram), await identitiesOf(source, loadProgram)];
  return before === after ? undefined : { position, source, isBroken: after === undefined, digest: digestOf(before, after ?? source) };
}
