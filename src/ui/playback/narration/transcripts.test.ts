/**
 * Compares what playback says about a user's own runs with stored transcripts. After an intended change, run this file with `-u` and read
 * the diff. A line that starts with `>` is what the user does. Each headline is followed by its sentences and its [button].
 */
import { expect, test } from 'vitest';
import { bookmarksOf } from '#scenario';
import { type Command, type Frame, leaderOf } from '#sim';
import { translatedBeats } from '#testkit/scenario/played-preset';
import { openTestSession } from '#testkit/session/session';
import { isolateCommand } from '#view/network';
import { playHeadlines } from './playback.testkit.ts';

interface Move {
  readonly label: string;
  readonly command?: (frame: Frame) => Command;
  /** The user makes the next move as soon as such a headline appears, instead of waiting for the outcome. */
  readonly until?: RegExp;
}

const leader = (frame: Frame): number => leaderOf(frame).id;
const until = (pattern: RegExp, move: Move): Move => ({ ...move, until: pattern });
const atOnce = (move: Move): Move => until(/./, move);
const give = (label: string, command: Command): Move => ({ label, command: () => command });
const write = (value: number, node?: number): Move => ({
  label: `Write x=${value} at ${node === undefined ? 'the leader' : `node ${node}`}`,
  command: (frame) => ({ type: 'request', node: node ?? leader(frame), op: { type: 'put', key: 'x', value: `${value}` } }),
});
const drop = (label: string, type: string): Move => ({
  label,
  command: ({ flights }) => ({
    type: 'drop',
    message: flights.findLast(({ message, status }) => status === 'flying' && message.type === type && !message.reject).id,
  }),
});
const changeMember = (label: string, type: string, nodeId: number): Move => ({
  label,
  command: (frame) => ({
    type: 'conf-change',
    node: leader(frame),
    changes: [{ type, nodeId }],
    transition: 'ConfChangeTransitionAuto',
    v1: false,
  }),
});
const partition = (...groups: readonly number[][]): Move => give('Partition the network', { type: 'partition', groups });
const crash = (node: number): Move => give(`Crash node ${node}`, { type: 'crash', node });
const restart = (node: number): Move => give(`Restart node ${node}`, { type: 'restart', node });
const ISOLATE: Move = { label: 'Isolate the leader', command: (frame) => isolateCommand(frame, leader(frame)) };
const HEAL = give('Heal', { type: 'heal-all' });
const DROP_ENTRY = drop('Drop a message with the entry', 'MsgApp');

/** Node 3 leads five nodes. */
const ELECTED = '#calm-election?step=58';

/** A shared run: a write with a dropped message, and then a write to a leader in the minority. The first election fails. */
const SPLIT_VOTE =
  '#v1/nY_NCsMgEITfZc_bg3_R5lVCD2IklJpo81Magu_eVSgtPfYyDLOf4-4BE7TgbBhPPni3XuMECAu0jCE4aI-MYKHtOqnwgHVPnvDZ3ze_rAROsadAIMRE7HuetjK7-Z38k9zDhq3kGnJGrs_C6At2_FPYz_QeYfTLYodS2GQCvr9cY4ohDjtRjtppIYaCGIayVomqxQtkVXlVVXpqImsia6Iqr4i_ZBSam-ZnoX8vNOVCYbiSmqpf?step=46';

const RUNS: Record<string, readonly [string, ...Move[]]> = {
  tour: [ELECTED, atOnce(write(7)), DROP_ENTRY, atOnce(ISOLATE), until(/wins|Two leaders/, write(8)), HEAL],
  'dropped-append': ['#calm-election?step=45', atOnce(write(7)), atOnce(DROP_ENTRY), atOnce(DROP_ENTRY), DROP_ENTRY],
  'dropped-vote': [ELECTED, crash(1), until(/votes for/, crash(3)), drop('Drop a vote', 'MsgVoteResp')],
  'crash-during-write': ['#log-replication', crash(2), restart(2)],
  'crash-before-copies': [ELECTED, atOnce(ISOLATE), until(/not answered/, write(7)), atOnce(crash(3)), HEAL, restart(3)],
  'follower-restart': [ELECTED, crash(1), write(7), write(8), restart(1)],
  'leader-in-minority': [ELECTED, write(7), atOnce(partition([3, 4], [1, 2, 5])), write(8, 3), write(9), HEAL],
  'leader-in-majority': [ELECTED, atOnce(partition([1, 2, 3], [4, 5])), write(7), write(8, 4), HEAL],
  'split-vote': [SPLIT_VOTE, { label: 'Play' }, HEAL],
  'no-majority': [ELECTED, atOnce(crash(1)), atOnce(crash(2)), crash(4), write(7), restart(1)],
  'add-node': [
    ELECTED,
    write(7),
    give('Add a node', { type: 'add-machine' }),
    changeMember('Add as a voter', 'ConfChangeAddNode', 6),
    write(8),
  ],
  'add-node-twice': [
    ELECTED,
    give('Add a node', { type: 'add-machine' }),
    atOnce(changeMember('Add as a voter', 'ConfChangeAddNode', 6)),
    changeMember('Add as a voter again', 'ConfChangeAddNode', 6),
  ],
  'remove-leader': [ELECTED, changeMember('Remove node 3', 'ConfChangeRemoveNode', 3)],
};

async function transcriptOf(fragment: string, ...moves: readonly Move[]): Promise<string> {
  const testSession = await openTestSession({ fragment, scheduler: { millis: () => 0, pause: () => Promise.resolve() } });
  const { session } = testSession;
  const { name, cursor: start } = session.store.getState();
  const scenes = bookmarksOf(translatedBeats(name, 'en')).filter(({ frame }) => frame <= start);
  const lines = [`> Open ${name} at step ${start}`, scenes.at(-1).name, `    ${scenes.at(-1).note}`];
  for (const move of moves) {
    if (move.command) expect(await session.tryAct(move.command(session.frame(session.store.getState().cursor)))).toBe(true);
    const shown = await playHeadlines(testSession, {
      scenes,
      until: move.until,
      seconds: 90,
      calmSeconds: 9,
      ownAfter: fragment === SPLIT_VOTE ? scenes.at(-1).frame : start,
    });
    lines.push('', `> ${move.label}`, ...shown.flatMap((each) => [each.headline, ...[...each.lines].map((line) => `    ${line}`)]));
  }
  return `${lines.join('\n')}\n`;
}

test.each(Object.keys(RUNS))('%s has its stored transcript', async (name) => {
  await expect(await transcriptOf(...RUNS[name])).toMatchFileSnapshot(`transcripts/${name}.txt`);
});
