/** Choosing, opening and saving users' files, and the long tasks that this takes. */
export { DownloadHint, savedText } from '../files/download-hint.tsx';
export { inPieces } from '../files/in-pieces.ts';
export { mayNeedUpdate, openScenarioFile, openTrace, SCENARIO_BYTES } from '../files/open-run.ts';
export { Picker } from '../files/picker.tsx';
export { withOneFile } from '../files/read-file.ts';
export { useWork } from '../files/work.ts';
export { save } from '../picture/save.ts';
export { openFile } from '../share/open-file.ts';
