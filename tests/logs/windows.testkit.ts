/** Cuts the recorded incidents to time windows and subsets of members, and judges what the analysis says about each excerpt. */
import type { Random } from '#raft';
import type { Code, Finding } from '../../src/features/server-logs/core/index.ts';
import { type LogFile, timed } from './forms.testkit.ts';

interface Fault {
  /** The member that had the fault. */
  readonly member: string;
  /** The time of day from the fault to its repair, by the table in the recording's `truth.md`. */
  readonly from: string;
  readonly to: string;
  /** Further diagnoses that this table supports, besides those that `truth.md` lists. */
  readonly also?: readonly Code[];
}

/** The recordings with a fault and one file per member. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  'clocks-differ': { member: 'm3', from: '15:54:01.1', to: '15:54:41.1', also: ['member-died'] },
  'data-lost-same-id': { member: 'm2', from: '15:29:36.2', to: '15:29:52.6', also: ['member-died', 'state-went-back'] },
  'disk-error': { member: 'm2', from: '15:29:25.2', to: '15:29:26.5', also: ['member-died'] },
  'follower-cut-off': { member: 'm2', from: '15:25:11.2', to: '15:25:24.4' },
  'follower-cut-off-prevote': { member: 'm1', from: '15:25:47.7', to: '15:26:00.1' },
  'leader-frozen': { member: 'm1', from: '15:23:35.2', to: '15:23:40.2' },
  'leader-in-minority': { member: 'm1', from: '15:24:14.5', to: '15:24:34.6', also: ['member-cut-off'] },
  'leader-killed': { member: 'm1', from: '15:23:01.4', to: '15:23:09.5', also: ['member-died'] },
  'leader-moved': { member: 'm1', from: '15:25:52.2', to: '15:25:52.2' },
  'leader-starved': { member: 'm1', from: '15:28:09.0', to: '15:28:27.4', also: ['overloaded'] },
  'member-replaced': { member: 'm2', from: '15:23:52.3', to: '15:24:04.9', also: ['member-died'] },
  'old-copy-restored': {
    member: 'm2',
    from: '15:37:54.2',
    to: '15:38:12.5',
    also: ['member-died', 'planned-restart', 'leadership-transferred'],
  },
  'one-link-cut': { member: 'm2', from: '15:27:19.0', to: '15:27:37.5' },
  'others-start-late': { member: 'm1', from: '15:38:23.5', to: '15:38:46.8', also: ['quorum-lost'] },
  'packets-lost-one-way': { member: 'm2', from: '15:26:34.1', to: '15:26:49.6' },
  'peer-port-closed': { member: 'm1', from: '15:27:36.6', to: '15:27:57.0' },
  'quota-alarm': { member: 'm1', from: '15:25:16.1', to: '15:25:31.8' },
  'rolling-restart': { member: 'm2', from: '15:31:08.0', to: '15:31:26.0', also: ['member-died'] },
  'slow-disk-leader': { member: 'm1', from: '15:23:01.2', to: '15:23:21.3', also: ['disk-stalled'] },
  'snapshot-to-follower': { member: 'm2', from: '15:26:13.0', to: '15:27:06.2', also: ['member-died'] },
  'stalled-disk-leader': { member: 'm3', from: '15:31:20.9', to: '15:31:39.0', also: ['overloaded'] },
  'two-of-three-lost': { member: 'm2', from: '15:30:14.1', to: '15:30:32.2', also: ['member-died'] },
  'v35-follower-cut-off': { member: 'm1', from: '15:55:36.3', to: '15:55:46.5' },
  'v35-leader-in-minority': { member: 'm1', from: '15:53:21.6', to: '15:53:35.0', also: ['member-cut-off'] },
  'v35-leader-killed': { member: 'm2', from: '15:52:23.6', to: '15:52:29.6', also: ['member-died'] },
  'v35-quorum-lost': { member: 'm1', from: '15:55:01.0', to: '15:55:15.3', also: ['member-died'] },
  'wal-corrupted': { member: 'm1', from: '15:24:38.9', to: '15:24:54.9', also: ['member-died'] },
  'wiped-and-readded': { member: 'm2', from: '15:28:29.7', to: '15:28:40.5', also: ['member-died'] },
  'wrong-initial-cluster': { member: 'm3', from: '15:28:43.7', to: '15:29:11.8' },
};

/** The diagnoses that call the data of a member unusable. */
export const DAMAGE: readonly Code[] = [
  'data-inconsistent',
  'wal-corrupt',
  'database-damaged',
  'disk-error',
  'member-data-lost',
  'state-went-back',
  'member-removed',
];

export interface Excerpt {
  readonly files: readonly LogFile[];
  /** The window begins before the fault and ends at least 3 s after its repair, or with the recording. */
  readonly coversFault: boolean;
  readonly hasAllMembers: boolean;
  /** It has the log of the member with the fault, and at least one more. */
  readonly hasBothSides: boolean;
  readonly description: string;
}

const DAY = '2026-12-17T';
const AFTERMATH = 3_000;

/** Returns a function that draws excerpts of one recording. Half of them cover the fault. */
export function excerptsOf(
  files: readonly LogFile[],
  fault: Fault,
  ahead: Readonly<Record<string, number>> = {},
): (random: Random) => Excerpt {
  const members = files.map(({ name, text }) => ({
    name,
    lines: timed(text).map(({ line, at }) => ({ line, at: Number(at) - 1_000 * (ahead[name] ?? 0) })),
  }));
  const times = members.flatMap(({ lines }) => [lines[0]?.at ?? 0, lines.at(-1)?.at ?? 0]);
  const [begin, end] = [Math.min(...times), Math.max(...times)];
  const first = Math.max(begin, Date.parse(`${DAY}${fault.from}Z`));
  const last = Math.min(end, Date.parse(`${DAY}${fault.to}Z`) + AFTERMATH);
  return (random) => {
    const within = (from: number, to: number) => from + random.below(Math.round(to - from) + 1);
    const window = random.below(2) === 0 ? [within(begin, first), within(last, end)] : [within(begin, end), within(begin, end)];
    const [from, to] = [Math.min(...window), Math.max(...window)];
    const mask = 1 + random.below(2 ** members.length - 1);
    const chosen = members.filter((_, i) => (mask >> i) % 2 === 1);
    const clock = (at: number) => new Date(at).toISOString().slice(11, 23);
    return {
      files: chosen.map(({ name, lines }) => ({
        name,
        text: lines.flatMap(({ line, at }) => (at >= from && at <= to ? line : [])).join('\n'),
      })),
      coversFault: from <= first && to >= last,
      hasAllMembers: chosen.length === members.length,
      hasBothSides: chosen.length > 1 && chosen.some(({ name }) => name === fault.member),
      description: `${chosen.map(({ name }) => name)} ${clock(from)} ${clock(to)}`,
    };
  };
}

/** `effect`: the main finding is true, but is not the recording's first diagnosis. `unknown`: the report says that it cannot tell. */
export type Outcome = 'cause' | 'effect' | 'unknown' | 'wrong';

/** Findings that name no cause. */
export const namesNoCause = ({ code }: Finding): boolean => code === 'unstable-leadership' || code === 'healthy-start';

export function outcomeOf([main]: readonly Finding[], cause: string, isTrue: (finding: Finding) => boolean): Outcome {
  if (main === undefined || namesNoCause(main)) return 'unknown';
  if (main.code === cause) return 'cause';
  return isTrue(main) ? 'effect' : 'wrong';
}
