import { expect, test } from 'vitest';
import { COURSE } from '../course/library.ts';
import { runLesson } from '../course/own-lesson.ts';
import { logsOfTerms } from '../given/rows.ts';
import { withLogs, withSeed } from './write-outline.ts';

const OLD_SENTENCE = 'Node 3 receives a majority of the votes and becomes the leader of term 1.';
const election = (note) => `scenario: x
seed: 11
cluster:
  voters: 5
steps:
  ask "Which node will be the next leader?": n == leader
  when leader: scene "": ${note}
`;
const played = (source, language) => runLesson(source, language).run;
const winnerOf = ({ steps }) => steps[0].question.choices.find(({ isRight }) => isRight).node;

test.each(['{explanation}', OLD_SENTENCE])('%s names the winner of every seed, and the author’s words stay', (note) => {
  const runs = [11, 12, 13, 14].map((seed) => played(withSeed(election(`${note} Mine.`), seed)));
  expect(new Set(runs.map(winnerOf)).size).toBeGreaterThan(1);
  for (const run of runs) {
    expect(run.steps[1].note).toMatch(new RegExp(`^Node ${winnerOf(run)} receives a majority .* term \\d\\. Mine\\.$`));
    expect(run.misfits).toEqual([]);
  }
});

test('the explanation is in the reader’s language, and the author’s own is left alone', () => {
  expect(played(election('{explanation}'), 'zh').steps[1].note).toContain('获得多数选票');
  expect(played(withSeed(election('Node 3 was fastest.'), 12)).steps[1].note).toBe('Node 3 was fastest.');
});

const STALE = `scenario: x
steps:
  when agreed: scene "Settled"
  ask "Is entry 2 (term 1) on node 3 committed at this moment?"
  choice "Yes" if nodes[3].commit >= 2 and termAt(3, 2) == 1
  choice "No" if not (nodes[3].commit >= 2 and termAt(3, 2) == 1)
  scene "": No leader has committed this entry. For that, a majority must store it, or a later entry, from the leader’s own term.
  scene "End": {explanation}
`;

test('a question about an entry that does not exist is an error, but the lesson still opens', () => {
  const { ok, run } = runLesson(STALE);
  expect([ok, run.steps[1].note, run.steps[2].note]).toEqual([true, '', '']);
  expect(run.misfits.map(({ line, code }) => `${line} ${code}`)).toEqual(['4 stale-question', '8 no-explanation']);
});

const fate = (note) => `scenario: x
cluster:
  algorithm: paper
  voters: 3
logs:
  1: 1 2 # the trap
  # two more
  2: 1 2
  3: 1 3
# after the rows
steps:
  ask "Which future leaders will have entry 2 (term 2) of node 1?"
  choice "All" if entry 2 on 1 is safe
  choice "Some" if entry 2 on 1 is open
  scene "": ${note}
`;

test.each(['{explanation}', 'Entry 2 of term 2 is open: it can be committed or overwritten. Node 3 lacks it.'])(
  'edited logs change %s',
  (note) => {
    const withRows = (...rows) => played(withLogs(fate(note), logsOfTerms(rows)));
    expect(played(fate(note)).steps[1].note).toContain('is open');
    expect(withRows([1, 2], [1, 2], [1]).steps[1].note).toMatch(/^Entry 2 of term 2 is safe.*has it\.$/);
    expect(withRows([1, 4], [1, 4], [1]).misfits).toMatchObject([{ code: 'stale-question' }]);
  },
);

test('new rows keep the comments, and set the number of voters', () => {
  const source = withLogs(fate('x'), logsOfTerms([[1, 2], [1, 2], [1], [1]]));
  expect(source).toMatch(/voters: 4\nlogs:\n {2}1: 1 2 # the trap\n {2}# two more\n.*\n.*\n {2}4: 1.*\n# after the rows\nsteps:/);
});

test('the questions of the built-in lessons fit their runs', () => {
  const withWinner = COURSE.filter(({ text }) => text.includes('n == leader') && !/etcd: |algorithm: /.test(text));
  expect(withWinner.flatMap(({ text }) => played(text).misfits)).toEqual([]);
});

const committed = (options, note) => `scenario: x
cluster:
  voters: 3${options}
steps:
  at 1s: scene "Settled"
  ask "Is entry 1 (term 1) on node 1 committed at this moment?"
  choice "Yes" if nodes[1].commit >= 1 and termAt(1, 1) == 1
  choice "No" if not (nodes[1].commit >= 1 and termAt(1, 1) == 1)
  scene "": ${note}
`;

test('under a broken rule, a committed entry is not promised to future leaders, and a stored sentence stays', () => {
  const promise = 'Node 1’s commit index covers this entry, so every future leader will have it.';
  const broken = '\n  brokenRules: M07';
  const noteOf = (options, note, language) => played(committed(options, note), language).steps[1].note;
  expect(noteOf('', '{explanation}')).toBe(promise);
  expect(noteOf(broken, '{explanation}')).toMatch(/^Node 1’s commit index covers this entry\. .* not guaranteed/);
  expect(noteOf(broken, '{explanation}', 'zh')).toContain('不能保证');
  expect(noteOf(broken, promise)).toBe(promise);
  const { steps, misfits } = played(committed(broken, '{explanation}'));
  expect([steps[0].question.choices.map(({ isRight }) => isRight), misfits]).toEqual([[true, false], []]);
});
