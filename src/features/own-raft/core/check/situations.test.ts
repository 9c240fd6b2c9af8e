/** The default runs must reach every situation in which a request can arrive, whatever bugs are known. */
import { cross, range } from 'd3';
import { expect, test } from 'vitest';
import { edited, native, REFERENCE } from '../../programs.testkit.ts';
import { SHORT_REQUESTS, SHORT_REQUESTS_WITH_SNAPSHOTS } from '../../short-requests.testkit.ts';
import { SNAPSHOT_SOURCE } from '../paper/source.ts';
import { check, finish, subjectOf } from './check.ts';
import { SITUATIONS } from './situations.ts';
import { DEFAULT_RUNS, stageRun } from './stages.ts';

const SCRIPTED_RUNS = range(DEFAULT_RUNS[6] - SITUATIONS.length, DEFAULT_RUNS[6]);
const ROLES = ['follower', 'candidate', 'leader'];
const TERMS = ['lower', 'equal', 'higher'];
const POSITIONS = ['before', 'at', 'after'];
const REQUESTS = ['requestVote', 'appendEntries', 'installSnapshot'];

function canOccur([request, role, term, begin, end]) {
  // Only AppendEntries spans several indexes.
  if (request === 'appendEntries' ? POSITIONS.indexOf(begin) > POSITIONS.indexOf(end) : begin !== end) return false;
  if (request === 'requestVote' || term === 'lower' || (role === 'follower' && term === 'equal')) return true;
  // A term has one leader.
  if (role === 'leader' && term === 'equal') return false;
  // The receiver has not answered this leader yet, so nextIndex is still beyond every entry that was committed before the election.
  return request === 'appendEntries' ? begin !== 'before' : begin === 'after';
}

function situationOf({ input: { type, args }, before }) {
  const begin = args.lastLogIndex ?? args.prevLogIndex ?? args.snapshot.index;
  const indexes = before.snapshot === undefined ? [] : [begin, begin + (args.entries?.length ?? 0)];
  const positions = indexes.map((index) => POSITIONS[1 + Math.sign(index - before.snapshot.index)]);
  return [type, before.role, TERMS[1 + Math.sign(args.term - before.currentTerm)], ...positions];
}

function requestsIn(source, stage, seed, numbers) {
  const subject = subjectOf(native(source), { stages: [stage], seed });
  const calls = numbers.flatMap((number) => stageRun(subject, stage, seed, number).trial.frames.flatMap(({ handled = [] }) => handled));
  return calls.filter(({ input }) => REQUESTS.includes(input.type));
}

const namesOf = (situations) => [...new Set(situations.map((situation) => situation.join(' ')))].sort();

test.each([
  ['whole', 1, SNAPSHOT_SOURCE],
  ['whole', 2, SNAPSHOT_SOURCE],
  ['short', 1, SHORT_REQUESTS_WITH_SNAPSHOTS],
])('with %s requests and seed %i, stage 6 reaches exactly the situations that can occur around a snapshot', (_name, seed, source) => {
  const situations = requestsIn(source, 6, seed, SCRIPTED_RUNS).map(situationOf);
  const possible = cross(REQUESTS, ROLES, TERMS, POSITIONS, POSITIONS).filter(canOccur);
  expect(possible).toHaveLength(79);
  expect(namesOf(situations.filter(({ length }) => length > 3))).toEqual(namesOf(possible));
});

const LAST_TERM = ['const lastTerm = ', 'const lastTerm = this.log.length === 1 && this.isStale ? 0 : '];

// biome-ignore format: a table.
test.each([
  ['forgets its vote at InstallSnapshot', 'one-vote', ['// [install-old]', 'this.votedFor = null; //']],
  ['skips the log check just after its snapshot', 'violation', ['args.prevLogIndex < this.snapshotIndex()', 'this.snapshot && args.prevLogIndex <= Math.min(this.lastIndex(), this.snapshot.index + 1)']],
  ['votes without the term of an installed snapshot', 'up-to-date', LAST_TERM, ['// [install-discard]', 'this.isStale = true; //']],
  ['votes without the term of a saved snapshot', 'up-to-date', LAST_TERM, ['= saved.snapshot;', '= this.isStale = saved.snapshot;']],
])('the scripts alone show that a program which %s is unsafe', (_name, rule, ...edits) => {
  const subject = subjectOf(native(edited(SNAPSHOT_SOURCE, ...edits)), { stages: [6] });
  expect(SCRIPTED_RUNS.map((number) => stageRun(subject, 6, 1, number).trial.failure?.rule)).toContain(rule);
});

test.each([
  ['whole', REFERENCE],
  ['short', SHORT_REQUESTS],
])('with %s requests and without snapshots, stage 3 gives each request to each role with each term', (_name, source) => {
  const possible = cross(['requestVote', 'appendEntries'], ROLES, TERMS).filter(canOccur);
  expect(namesOf(requestsIn(source, 3, 1, range(DEFAULT_RUNS[3])).map(situationOf))).toEqual(namesOf(possible));
});

const COMMIT = 'Math.min(args.leaderCommit, index)';

test.each([
  ['before', 'before'],
  ['before', 'at'],
  ['before', 'after'],
  ['at', 'after'],
  ['after', 'after'],
])('committing a stale tail is unsafe after a short request that begins %s the snapshot and ends %s it', (begin, end) => {
  const lies = (index, position) => `Math.sign(${index} - this.snapshot?.index) === ${POSITIONS.indexOf(position) - 1}`;
  const limit = `${lies('args.prevLogIndex', begin)} && ${lies('index', end)} ? this.lastIndex() : index`;
  const source = edited(SHORT_REQUESTS_WITH_SNAPSHOTS, [COMMIT, `Math.min(args.leaderCommit, ${limit})`]);
  const subject = subjectOf(native(source), { stages: [6], departures: 'warn' });
  expect(SCRIPTED_RUNS.slice(-3).map((number) => stageRun(subject, 6, 1, number).trial.failure?.rule)).toContain('follower-commit');
});

test('committing a stale tail after a short request is unsafe without snapshots', () => {
  const source = edited(SHORT_REQUESTS, [COMMIT, 'Math.min(args.leaderCommit, this.lastIndex())']);
  const { faults } = finish(check(native(source), { stages: [3], departures: 'warn', shrinks: false }));
  expect(faults[0].verdict).toMatchObject({ rule: 'follower-commit', isBreach: true });
});
