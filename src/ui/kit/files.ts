/** Choosing, opening and saving users' files, and the long tasks that this takes. */
export { DownloadHint, savedText } from '../files/download-hint.tsx';
export { mayNeedUpdate, openScenarioFile, openTrace, SCENARIO_BYTES } from '../files/open-run.ts';
export { Picker } from '../files/picker.tsx';
export { withOneFile } from '../files/read-file.ts';
export { openFile } from '../files/share/open-file.ts';
export { useWork } from '../files/work.ts';
export { save } from '../pictures/save.ts';
export { inPieces } from '../state/in-pieces.ts';
