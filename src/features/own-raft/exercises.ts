/** The "find the bug" exercises: the reference program with one mistake each. */
import { edited } from './core/edit-source.ts';
import REFERENCE from './programs/reference.txt?raw';

export const EXERCISE_IDS = ['two-votes', 'lost-entries', 'early-commit'] as const;
type ExerciseId = (typeof EXERCISE_IDS)[number];

const MISTAKES: Readonly<Record<ExerciseId, readonly [correct: string, wrong: string]>> = {
  'two-votes': ['args.candidateId;\n      this.env.persist();', 'args.candidateId;'],
  'lost-entries': [' && this.log[index].term !== entry.term) this.log.length', ') this.log.length'],
  'early-commit': [' && this.log[index].term === this.currentTerm', ''],
};

export function isExercise(id: string | null): id is ExerciseId {
  return EXERCISE_IDS.some((each) => each === id);
}

export function exerciseSource(id: ExerciseId): string {
  return edited(REFERENCE, MISTAKES[id]).replace(/^.*/, '// This program has one bug. Check shows where it goes wrong.');
}
