/** The whole state as nested lines, for who does not see the picture. */
export type { SectionName, TextLine, TextScene, TextSection } from './text-view.ts';
export { pictureText, textView } from './text-view.ts';
