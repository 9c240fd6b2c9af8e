import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import { entriesOf, type Frame, lastIndexOf, type NodeView } from '#sim';
import { runOf } from '../lines.testkit.ts';
import { LEADER_CRASHED, message, traced } from '../read/trace.testkit.ts';
import { observedFrames } from './frames.ts';
import { traceOfRun } from './traced.testkit.ts';
import { TracedLogs } from './traced-logs.ts';

/** What a trace tells of a node. It does not tell how much of its log a node has compacted. */
function known({ state, term, vote, commit, log, conf }: NodeView): string {
  const terms = entriesOf(log).map((entry) => entry.term);
  return `${state} ${term} ${vote} ${commit} ${lastIndexOf(log)} ${terms.slice(-3)} ${conf.voters} ${conf.votersOutgoing}`;
}

/** All that the nodes were, one after the other. */
function lifetimes(frames: readonly Frame[]): readonly (readonly string[])[] {
  return (frames.at(-1)?.nodes ?? []).map((_, i) => {
    const views = frames.flatMap(({ nodes }) => nodes[i] ?? []);
    const all = views.flatMap((view, place) => (view.health === 'up' && view !== views[place - 1] ? known(view) : []));
    return all.filter((each, place) => each !== all[place - 1]);
  });
}

const arrived = (frames: readonly Frame[]) =>
  frames.flatMap(({ event, time }) => {
    if (event.type !== 'deliver') return [];
    const { message, sentAt } = event.flight;
    const { type, from, to, term, index, entries } = message;
    return `${time} ${type} ${from} ${to} ${term} ${index} ${entries.map((entry) => entry.term)} ${sentAt}`;
  });

/** They change no state, and etcd does not trace them. */
const UNTRACED = / Msg(?:TimeoutNow|PreVote|PreVoteResp|ReadIndex|ReadIndexResp) /;

test.each(['leader-crash', 'log-repair', 'follower-far-behind', 'joint-consensus'])(
  '%s: read back from a trace, the nodes had the same roles, terms, votes, logs and members, and the same messages arrived',
  (id) => {
    const { frames } = runScenario(presetScenario(id, undefined) as Scenario, 350);
    const read = observedFrames(runOf({ 'trace.ndjson': traceOfRun(frames) })).frames;
    expect(lifetimes(read)).toEqual(lifetimes(frames));
    expect(arrived(read)).toEqual(arrived(frames).filter((each) => !UNTRACED.test(each)));
  },
);

test('a frame is all that a node did at once, with what came of it; what never arrives is lost, and a node is gone until it starts again', () => {
  const { frames } = observedFrames(runOf({ 'trace.ndjson': LEADER_CRASHED }));
  const told = frames.map(({ says, then }) => [says, ...then].map(({ what, who, other }) => [what, who, other].join(' ').trim()));
  expect(told.slice(4, 9)).toEqual([
    ['candidate 2'],
    ['granted 2 2'],
    ['cast 1 2', 'follower 1'],
    ['granted 2 1', 'leader 2'],
    ['no-entries 1 2'],
  ]);
  const gone = frames.findIndex(({ says }) => says.what === 'killed');
  const back = frames.findIndex(({ says }, i) => i > gone && says.what === 'started');
  expect(frames.slice(gone, back).map(({ nodes }) => nodes[1]?.health)).toEqual(Array(back - gone).fill('down'));
  expect(frames[back]?.event).toMatchObject({ command: { type: 'restart', node: 2 } });
});

test('roles that no node has, a billion as term and index, and thousands of messages at one moment make frames that a page can hold', () => {
  const huge = { ...message('MsgApp', '1', '2', 1e9), commit: 1e9 };
  const odd = ['constructor', '__proto__', 'StateLeader'].map((role) =>
    traced(0, '1', 'BecomeLeader', { term: 1e9 }).replace('"StateLeader"', `"${role}"`).replace('"log":3', '"log":1000000000'),
  );
  const sent = Array.from({ length: 1_500 }, (_, i) =>
    traced(1, '1', 'SendAppendEntriesRequest', { term: 1e9, msg: { ...huge, index: i, entries: i === 0 ? 1e9 : 0 } }),
  );
  const { frames } = observedFrames(runOf({ 'trace.ndjson': [traced(0, '2', 'InitState', { term: 0 }), ...odd, ...sent] }));
  expect(frames.length).toBeGreaterThan(3);
  expect(structuredClone(frames).every(({ flights }) => flights.length <= 1_000)).toBe(true);
  expect(new Set(frames.map(({ nodes }) => nodes[0]?.state))).toEqual(new Set(['StateFollower', 'StateLeader']));
});

test('logs that grow and shrink without an end cost no more than they may: then only their lengths are known', () => {
  const logs = new TracedLogs(5_000);
  const buffers = new Set<readonly unknown[]>();
  for (let i = 0; i < 400; i++) {
    const last = i % 2 === 0 ? 200 : 100;
    logs.resize(1, last);
    buffers.add(logs.of(1).buffer);
    expect(lastIndexOf(logs.of(1))).toBe(last);
  }
  const entries = [...buffers].reduce((sum, { length }) => sum + length, 0);
  expect(entries).toBeGreaterThan(1_000);
  expect(entries).toBeLessThan(5_500);
  expect(logs.entriesForMessage(1, 1, 1e9)).toEqual([]);
});
