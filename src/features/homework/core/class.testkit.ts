/** A gradebook for made-up files. */
import { strToU8 } from 'fflate';
import { classListFor, Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';

const change = (text) => ({ type: 'change', text, outcome: 'unsafe', link: '?tab=own-raft' });
const sheet = await sheetOf({ ...SAMPLE, items: [change('A vote is forgotten.'), change('A term is forgotten.')] });

/** Each file has a path, a typed id, a typed name and a score of 1 or 2. `rows` has the file that counts, by the id of its row. */
export function grade(list, files, decisions = {}) {
  const marksWith = (score) =>
    [1, 2].map((at) => (at <= score ? { verdict: 'right', answer: 'unsafe' } : { verdict: 'unanswered', answer: '' }));
  const entries = files.map(([source, student, name = '', score = 1]) => ({
    kind: 'marked',
    source,
    student,
    name,
    marks: marksWith(score),
  }));
  const classList = list && classListFor(entries, strToU8(list), {});
  const book = new Gradebook(sheet, entries, decisions, classList);
  const rowWith = (id) => (id === null ? null : classList.students.find((row) => row.id === id));
  return {
    book,
    list: classList,
    rows: Object.fromEntries([...book.listed].map(([{ id }, { source }]) => [id, source])),
    /** The preselected row of each held file, or why there is none. */
    held: Object.fromEntries(book.held.map(({ result, likely, doubt }) => [result.source, likely?.id ?? doubt])),
    notes: book.notes.map(({ kind }) => kind),
    /** Returns what the page stores when the teacher gives a file the row with `id`, or no row. */
    confirm: (source, id) =>
      book.confirmations(
        entries.find((entry) => entry.source === source),
        rowWith(id),
      )[0],
  };
}
