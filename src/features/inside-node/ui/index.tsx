/** The Inside view of the stage, and the Source panel, which shows where each part is in the source. */
export { Inside as View } from './inside.tsx';
export { SourcePanel as Panel } from './source-panel.tsx';
export { Told } from './told.tsx';
