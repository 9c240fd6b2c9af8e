/** A sample of every kind of stored work. scripts/checks/stored-keys.test.ts fails if a kind has none. */
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';

/** An address, and a text that the page shows once it has opened it, or the number of commands in its challenge. */
export type Visit = readonly [address: string, text: string | RegExp | { readonly commands: number }];

interface WorkSample {
  readonly name: string;
  /** Texts by their keys in local storage. */
  readonly stored: Readonly<Record<string, string>>;
  /** Shows the user's own work. */
  readonly own: Visit;
  /** The user's later change, as a replacement in the stored texts. */
  readonly change: readonly [before: string, after: string];
  /** Another person's link to work of the same kind. */
  readonly link: Visit;
}

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const pack = (text: string): string => deflateRawSync(text).toString('base64url');
const draft = (source: string): string => JSON.stringify({ version: 1, source, savedAt: 1 });
const lesson = (note: string): string => `scenario: Votes\nsteps:\n  scene "One": ${note}\n`;
const lecture = (title: string): string => JSON.stringify({ version: 2, title, parts: [{ type: 'slide', title: 'Terms', text: '' }] });
const experiment = (comment: string): string => `# ${comment}\n${read('tests/released/golden/experiment.raft')}`;

const FINGERPRINT = '038dfea176f2d386';
const SEED = 570310051;
const ITEMS = [{ type: 'logs', question: 'electable', nodes: 5, count: 2 }];
const assignment = (title: string): string =>
  JSON.stringify({ format: 'flotilla-assignment', version: 1, title, seed: SEED, items: ITEMS });
const ASSIGNMENT = assignment('Week 3');

function result(student: string, name: string, answer: string): string {
  const heading = { format: 'flotilla-result', version: 1, assignment: FINGERPRINT, title: 'Week 3' };
  return JSON.stringify({ ...heading, student, name, answers: { '1.1': answer }, solutions: {} });
}

const ATTEMPTS = JSON.parse(read('tests/released/golden/attempts-1.4.0.json')).localStorage;
const CHALLENGE = '24-elect-a-short-log';
const ATTEMPT_LINK: string = JSON.parse(ATTEMPTS['flotilla/attempts']).links[CHALLENGE];

export const WORK_SAMPLES: readonly WorkSample[] = [
  {
    name: 'course progress',
    stored: { 'flotilla/course': `{"02-election":1,"${CHALLENGE}":0}` },
    own: ['#?lesson=lessons/02-election', 'Does the candidate need every node’s vote?'],
    change: ['"02-election":1', '"02-election":2'],
    link: [
      `#lesson/v1/${pack(read('src/scenario/course/lessons/02-election.raft').replace(/^title: .*/m, 'title: Their copy'))}`,
      'Their copy',
    ],
  },
  {
    name: 'an attempt at a challenge',
    stored: ATTEMPTS,
    own: [`#?lesson=challenges/${CHALLENGE}`, { commands: 1 }],
    change: ['step=8', 'step=7'],
    link: [`?lesson=challenges/${CHALLENGE}${ATTEMPT_LINK}`, { commands: 1 }],
  },
  {
    name: 'a lesson',
    stored: { 'flotilla/draft/a': draft(lesson('My note')) },
    own: ['#?screen=create&draft=a', 'My note'],
    change: ['My note', 'My later note'],
    link: [`#lesson/v1/${pack(lesson('Their note'))}`, 'Their note'],
  },
  {
    name: 'a lecture',
    stored: { 'flotilla/lecture/a': lecture('My lecture') },
    own: ['#lecture?id=a', 'Terms'],
    change: ['My lecture', 'My later lecture'],
    link: [`#lecture?lecture=${pack(lecture('Their lecture'))}`, 'Their lecture'],
  },
  {
    name: 'an experiment',
    stored: { 'flotilla/experiment/a': draft(experiment('My idea')) },
    own: [`#experiment?file=v1/${pack(experiment('My idea'))}&saved=a&mode=edit`, 'My idea'],
    change: ['My idea', 'My later idea'],
    link: [`#experiment?file=v1/${pack(experiment('Their idea'))}&saved=a&mode=edit`, 'Their idea'],
  },
  {
    name: 'answers to homework',
    stored: {
      [`flotilla/homework/taken/${FINGERPRINT}`]: ASSIGNMENT,
      [`flotilla/homework/opened/${SEED}`]: FINGERPRINT,
      [`flotilla/homework/student/${FINGERPRINT}`]: 's1',
      [`flotilla/homework/work/${FINGERPRINT}/s1`]: result('s1', 'Ann', '2'),
    },
    own: [`#homework?homework=${pack(ASSIGNMENT)}`, 'Ann, student s1'],
    change: ['"1.1":"2"', '"1.1":"2","1.2":"3"'],
    link: [`#homework?homework=${pack(result('s1', 'Mallory', '4'))}`, 'Is it yours?'],
  },
  {
    name: 'an assignment and its grading',
    stored: {
      'flotilla/homework/draft': ASSIGNMENT,
      [`flotilla/homework/set/${FINGERPRINT}`]: ASSIGNMENT,
      [`flotilla/homework/grading/${FINGERPRINT}`]: `{"version":2,"received":[{"source":"a.json","ok":true,"document":${result('s2', 'Bo Chen', '2')}}],"choices":{}}`,
    },
    own: [`#grade?homework=${pack(ASSIGNMENT)}`, 'Bo Chen'],
    change: ['"choices":{}', '"choices":{"dropped":["1.2"]}'],
    link: [`#grade?homework=${pack(assignment('Their week'))}`, 'Their week'],
  },
  {
    name: 'a program',
    stored: { 'flotilla/own-raft': '{"version":1,"sources":{"own":"// My Raft"},"solved":[],"selected":"own"}' },
    own: ['?tab=own-raft#calm-election', '// My Raft'],
    change: ['My Raft', 'My later Raft'],
    link: [`?tab=own-raft${read('src/features/own-raft/programs/golden-link.txt').split('\n')[0]}`, 'This is a recorded run.'],
  },
];
