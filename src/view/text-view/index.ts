/** The whole state as nested lines, for who does not see the picture. */
export type { SectionName, TextLine } from './text-view.ts';
export { pictureText, textView } from './text-view.ts';
