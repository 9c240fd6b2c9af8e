/** Homework as text: sentences and the table of grades. */
export { gradesCsv } from './csv.ts';
export {
  answerLabel,
  answerText,
  changedQuestionLines,
  evidenceText,
  explanationOf,
  filledLines,
  isAboutQuestion,
  listProblemText,
  noteText,
  optionsOf,
  problemText,
  promptOf,
  rejectionText,
  sectionTitle,
  shownName,
  shownNameAndTypedId,
  taskTitle,
} from './sentences.ts';
