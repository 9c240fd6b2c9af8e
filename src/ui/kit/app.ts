/** The root of a page that a feature renders in place of the laboratory (`Feature.app`). */
export { startEmbeddedSession } from '../embedded/embedded-page.tsx';
export { PlainShell, Shell } from '../shell.tsx';
