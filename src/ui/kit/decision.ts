/** The decision of a node: its board, its picture for a slide, and its controls. */
export { DecisionBoard, DecisionPicture } from '../course/decision/board.tsx';
export { DecisionForm } from '../course/decision/form.tsx';
