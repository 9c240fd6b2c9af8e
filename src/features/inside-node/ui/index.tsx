/** The inside of a node over the stage, and beside it where each part is in the source. */
export { Inside as View } from './inside.tsx';
export { SourcePanel as Panel } from './source-panel.tsx';
export { Told } from './told.tsx';
