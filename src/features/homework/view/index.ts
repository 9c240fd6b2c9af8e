/** Homework as text: sentences and the table of grades. */
export { gradesCsv } from './csv.ts';
export type { AnswerOption } from './sentences.ts';
export {
  answerText,
  explanationOf,
  listProblemText,
  noteText,
  optionsOf,
  problemText,
  promptOf,
  rejectionText,
  sectionTitle,
  studentName,
  taskTitle,
} from './sentences.ts';
