/** A run as text for other programs. */
export { BYTE_ORDER_MARK, callsCsv, csvRow, framesCsv } from './csv.ts';
export { fileStem } from './file-stem.ts';
export { expectationCounts, failedExpectationText, fileProblemText, fileTroubleText, fileWarningText } from './file-words.ts';
export { shivizLog } from './shiviz.ts';
