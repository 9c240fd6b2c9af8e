/** The decision of a node: its board, its picture for a slide, and its controls. */
export { DecisionBoard, DecisionPicture } from '../decision/board.tsx';
export { DecisionForm } from '../decision/form.tsx';
