/**
 * Short scripts that lead the student's node to each kind of decision. Each begins with equal terms and logs, and adds at most two entries.
 * Links to rounds and the variants of homework depend on them, so a released one never changes.
 */
import type { NodeId } from '#raft';
import type { DecisionKind, DecisionRole } from './decision.ts';
import type { Director } from './director.ts';

export const ENTRIES_PER_EPISODE = 2;

export interface Episode {
  /** The decisions that always occur. */
  readonly kinds: readonly DecisionKind[];
  /** The entries that it adds, if they are always fewer than two. */
  readonly entries?: number;
  /** `a` and `b` are the other nodes. */
  readonly play: (run: Director, you: NodeId, a: NodeId, b: NodeId) => void;
}

const oneOrTwo = (run: Director): number => 1 + run.random.below(2);

/** Leaves a node with entries that no other has. */
function writeAlone(run: Director, node: NodeId, count: number): void {
  run.lead(node);
  run.write(node, {}, count);
}

const VOTER: readonly Episode[] = [
  {
    kinds: ['grant', 'restart', 'deny-voted'],
    entries: 0,
    play(run, you, a, b) {
      run.timeOut(b, { votes: [you] });
      run.restart(you);
      run.timeOut(a, { votes: [you] });
    },
  },
  {
    kinds: ['grant-shorter'],
    play(run, you, a, b) {
      writeAlone(run, you, 2);
      if (run.chance()) run.restart(you);
      run.campaign(a, { votes: [b] });
      run.write(a, { entries: [b] });
      run.campaign(b, { votes: [you] });
    },
  },
  {
    kinds: ['deny-old-term'],
    entries: 0,
    play(run, you, a, b) {
      run.timeOut(b, { late: you });
      run.campaign(a, { votes: [you, b], entries: [you, b] });
      run.release();
    },
  },
  {
    kinds: ['deny-longer'],
    play(run, you, a, b) {
      writeAlone(run, a, 2);
      run.campaign(b, { votes: [you, a] });
      run.write(b, { entries: [you] });
      run.campaign(a, { votes: [you] });
    },
  },
  {
    kinds: ['deny-behind'],
    play(run, you, a, b) {
      run.lead(a);
      if (run.chance()) run.write(a, { entries: [you, b] });
      run.write(a, { entries: [you] });
      run.campaign(b, { votes: [you] });
    },
  },
];

const FOLLOWER: readonly Episode[] = [
  {
    kinds: ['append', 'follow-commit'],
    entries: 1,
    play(run, you, a, b) {
      run.lead(a);
      run.write(a, { entries: [you, b] });
      run.heartbeat(a, you);
    },
  },
  {
    kinds: ['keep-heartbeat', 'conflict'],
    play(run, you, a, b) {
      writeAlone(run, you, oneOrTwo(run));
      run.campaign(a, { votes: run.chance() ? [you, b] : [b], entries: [you, b] });
      run.write(a, { entries: [you, b] });
    },
  },
  {
    kinds: ['reject-old-term', 'reject-missing'],
    entries: 1,
    play(run, you, a, b) {
      run.lead(a);
      run.write(a, { entries: [b], late: you });
      run.campaign(b, { votes: [you, a], entries: [a] });
      run.release();
      run.heartbeat(b, you);
    },
  },
  {
    kinds: ['keep-late'],
    play(run, you, a, b) {
      run.lead(a);
      run.write(a, { entries: run.chance() ? [b] : [], late: you });
      run.write(a, { entries: [you, b] });
      run.release();
      run.heartbeat(a, you);
    },
  },
  {
    kinds: ['reject-other-term'],
    play(run, you, a, b) {
      writeAlone(run, you, oneOrTwo(run));
      run.campaign(a, { votes: [you, b], entries: [b] });
      run.write(a, { entries: [b] });
      run.campaign(b, { votes: [a], entries: [a] });
      if (run.chance()) run.write(b, { entries: [you, a] });
      run.heartbeat(b, you);
    },
  },
];

const LEADER: readonly Episode[] = [
  {
    kinds: ['timeout', 'win', 'commit'],
    play(run, you, a) {
      run.lead(you);
      run.write(you, { entries: [a] }, oneOrTwo(run));
    },
  },
  {
    kinds: ['lower-next', 'wait-for-own-term'],
    play(run, you, a, b) {
      run.lead(a);
      run.write(a, { entries: [you], losesReplies: true });
      run.campaign(you, { votes: [b], entries: [b] });
      run.write(you, { entries: [b] });
    },
  },
  {
    kinds: ['step-down'],
    entries: 0,
    play(run, you, a, b) {
      run.lead(you);
      run.campaign(a, { votes: [b], entries: [b] });
      run.heartbeat(you, b);
    },
  },
  {
    kinds: ['wait-for-own-term'],
    play(run, you, a, b) {
      run.lead(a);
      run.write(a, { entries: [you, b], losesReplies: true }, oneOrTwo(run));
      run.campaign(you, { votes: [a, b], entries: [a, b] });
    },
  },
];

export const EPISODES: Readonly<Record<DecisionRole, readonly Episode[]>> = { voter: VOTER, follower: FOLLOWER, leader: LEADER };
