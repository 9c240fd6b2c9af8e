/** A run as text for other programs. */
export { callsCsv, framesCsv } from './csv.ts';
export { fileProblemText, fileStem, fileTroubleText, fileWarningText } from './file-words.ts';
export { shivizLog } from './shiviz.ts';
