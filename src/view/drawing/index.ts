/** Pictures as data: pieces in layers, colours by the names of their tokens, the same on the screen and in a file. */
export type { Drawing } from './drawing.ts';
export { headed, layer, MARGIN, rectangle, stamped, widthOf } from './drawing.ts';
export type { Ink, Shape } from './shapes.ts';
export { areSameShapes, filled, isSameShape, stroke, word } from './shapes.ts';
export { averageWidth, codeWidth, fitText, labelWidth, lettersOf, letterWidth, textWidth } from './text-width.ts';
