/** Class lists and file names as course systems write them, and a gradebook for made-up files. */
import { strToU8 } from 'fflate';
import { classListFor, Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';

const change = (text) => ({ type: 'change', text, outcome: 'unsafe', link: '?tab=own-raft' });
const sheet = await sheetOf({ ...SAMPLE, items: [change('A vote is forgotten.'), change('A term is forgotten.')] });

export const fullName = ({ first, last }) => (/\p{Script=Han}/u.test(last) ? last + first : `${first} ${last}`);

const LISTS = {
  canvas: ['Student,ID,SIS User ID,SIS Login ID,Section', (s) => `"${s.last}, ${s.first}",${s.user},${s.id},${s.login},A`],
  moodle: [
    'Identifier,Full name,ID number,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified',
    (s) => `Participant ${s.user},${fullName(s)},${s.id},${s.login}@example.org,Submitted,,10.00,Yes,-`,
  ],
  blackboard: ['Last Name,First Name,Username,Student ID,Last Access,Availability', (s) => `${s.last},${s.first},${s.login},${s.id},,Yes`],
  brightspace: ['OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator', (s) => `#${s.id},#${s.login},${s.last},${s.first},#`],
  plain: ['Number,Name,Email', (s) => `${s.id},${fullName(s)},${s.login}@example.org`],
};

export const LIST_KINDS = Object.keys(LISTS);

export const listOf = (kind, people) => [LISTS[kind][0], ...people.map(LISTS[kind][1])].join('\n');

/** The path of a student's file, for each kind of list. */
export const PATHS = {
  canvas: (s, file) => `submissions/${(s.last + s.first).toLowerCase().replace(/\P{L}/gu, '')}_${s.user}_1002_${file}`,
  moodle: (s, file) => `${fullName(s)}_${s.user}_assignsubmission_file/${file}`,
  blackboard: (s, file) => `HW_3_${s.login}_attempt_2027-03-01-10-02-00_${file}`,
  brightspace: (s, file) => `${s.user}-1003 - ${fullName(s)} - Mar 1, 2027 1002 AM - ${file}`,
  plain: (_s, file) => file,
};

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
      book.confirmation(
        entries.find((entry) => entry.source === source),
        rowWith(id),
      ),
  };
}
