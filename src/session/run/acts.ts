/** Relates the commands of a scenario to frame numbers, without running it. */
import type { Scenario } from '#scenario';
import type { FrameNumber } from '#sim';

/** The acts whose frames are numbered up to `last`. Each act makes a frame of its own. */
export function actsUpTo({ acts }: Scenario, last: FrameNumber): Scenario['acts'] {
  let head = 0;
  const beyond = acts.findIndex((act) => {
    head = Math.max(head, act.after) + 1;
    return head > last;
  });
  return beyond < 0 ? acts : acts.slice(0, beyond);
}

/** The last frame that two scenarios certainly have in common; -1 when not even their beginnings are the same. */
export function lastCommonFrame(a: Scenario, b: Scenario): FrameNumber {
  if (a.seed !== b.seed || !same(a.cluster, b.cluster)) return -1;
  let head = 0;
  for (let i = 0; ; i += 1) {
    const ours = a.acts[i];
    const theirs = b.acts[i];
    if (ours === undefined && theirs === undefined) return Number.MAX_SAFE_INTEGER;
    if (!same(ours, theirs)) {
      return Math.max(head, Math.min(ours?.after ?? Number.MAX_SAFE_INTEGER, theirs?.after ?? Number.MAX_SAFE_INTEGER));
    }
    head = Math.max(head, ours?.after ?? 0) + 1;
  }
}

export function isSameRun(a: Scenario, b: Scenario): boolean {
  return lastCommonFrame(a, b) === Number.MAX_SAFE_INTEGER;
}

/** Returns true if `later` is `earlier` with any number of further commands, including none. */
export function isEarlierState(earlier: Scenario, later: Scenario): boolean {
  return isSameRun(earlier, { ...later, acts: later.acts.slice(0, earlier.acts.length) });
}

/** Compares plain data. The order of keys does not matter: a link gives them back in the order of its schema. */
function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isObject(a) || !isObject(b)) return false;
  return Object.keys(a).every((key) => same(a[key], b[key])) && Object.keys(b).every((key) => key in a || b[key] === undefined);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** The frame after which every founder has been started: each has a boot, and acts may come before them, one frame each. */
export function lastBoot({ cluster, acts }: Scenario): FrameNumber {
  const later = acts.findIndex((act, i) => act.after !== i);
  const down = cluster.given?.filter((row) => row.down).length ?? 0;
  return cluster.voters - down + cluster.learners + (later < 0 ? acts.length : later);
}
