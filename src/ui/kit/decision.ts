/** The parts of exercises, and the decision of a node: its board, its picture for a slide, and its controls. */

export { useKeptState } from '../controls/kept-state.ts';
export { DecisionBoard, DecisionPicture } from '../course/decision/board.tsx';
export { ChoiceExercise, Explanation } from '../course/decision/exercise.tsx';
export { DecisionForm } from '../course/decision/form.tsx';
