/** Homework as text: sentences and the table of grades. */
export { gradesCsv } from './csv.ts';
export type { AnswerOption } from './sentences.ts';
export { answerText, explanationOf, optionsOf, problemText, promptOf, rejectionText, sectionTitle, taskTitle } from './sentences.ts';
