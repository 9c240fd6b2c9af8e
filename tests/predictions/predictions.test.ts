/**
 * Every claim that the page makes about the future comes true when the run continues without further faults.
 * For a longer search: `PREDICTION_SEEDS=10000 npx vitest run --project=node --testTimeout=0 tests/predictions/predictions.test.ts`.
 */
import { expect, test } from 'vitest';
import type { Frame } from '#sim';
import { sentBy } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { whatIf } from '#view/step';
import { EN } from '#view/text';
import type { Claim } from './claim.testkit.ts';
import { Future, runFor, view } from './claim.testkit.ts';
import { eventClaims } from './event-claims.testkit.ts';
import { faultyRun } from './faulty-run.testkit.ts';
import { quorumClaims } from './quorum-claims.testkit.ts';
import { whyClaims } from './why-claims.testkit.ts';

const SEEDS = Number(process.env.PREDICTION_SEEDS ?? 200);

/** Frames after the last command at which claims are taken. */
const OFFSETS = [0, 1, 2, 4, 7, 12, 20, 35, 60, 120, 240];

class Tally {
  readonly counts = new Map<string, number>();
  /** The first few false claims of each kind. */
  readonly failures = new Map<string, string[]>();

  add(where: string, claims: readonly Claim[]): void {
    for (const { kind, text, cameTrue } of claims) {
      this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
      if (!cameTrue) this.failures.set(kind, [...(this.failures.get(kind) ?? []), `${where}: ${text}`].slice(0, 3));
    }
  }

  /** The kinds that occurred fewer than `least` times. */
  rare(kinds: readonly string[], least: number): readonly string[] {
    return kinds.filter((kind) => (this.counts.get(kind) ?? 0) < least);
  }
}

/** Kinds of claim that the default run must contain at least ten times. Rarer kinds have a test of their own in cases.test.ts. */
const ANSWERS = {
  'not-served': [
    ...['cut', 'disk', 'down', 'dropped', 'forgotten', 'held', 'leader-changed', 'lost', 'no-commit-in-term', 'no-leader', 'not-applied'],
    ...['not-confirmed', 'not-in-log', 'not-learned', 'not-stored', 'on-its-way', 'paused', 'superseded', 'too-late'],
  ],
  'not-committed': ['already', 'no-leader', 'not-in-leaders-log', 'not-learned', 'not-stored', 'superseded'],
  'not-leader': ['disk', 'down', 'follows', 'learner', 'not-member', 'paused', 'timer', 'votes'],
  'not-voting': ['already', 'already-voted', 'writing'],
  'not-sending': ['all-sent', 'disk', 'paused', 'probe-paused', 'up-to-date', 'window-full'],
};
const SENTENCES = [
  ...['why.not.flying', 'why.not.sending.behindDisk', 'events.learnsCommit', 'reasons.commitsTell'],
  ...['counting', 'follows', 'wouldNot', 'writing'].map((name) => `why.not.leader.${name}`),
];
const QUORUM_CLAIMS = [
  ...['side: can commit', 'side: cannot commit, no majority', 'side: cannot commit, links', 'side: cannot commit, impasse'],
  ...['rival leader: can-commit', 'rival leader: cannot-commit', 'rival leader: stale', 'leader table: cut off'],
  'headline: timers run down',
];

test('why-not answers and narrated predictions come true', () => {
  const tally = new Tally();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { run } = faultyRun(seed);
    const last = run.head.number;
    run.runTo(last + Math.max(...OFFSETS));
    const frames = run.frames.slice(last);
    runFor(run, 1_500_000);
    frames.forEach((frame, offset) => {
      const future = new Future(run, frame);
      if (offset > 60 && !OFFSETS.includes(offset)) return;
      tally.add(`seed ${seed}, step ${frame.number}`, [...eventClaims(future), ...(OFFSETS.includes(offset) ? whyClaims(future) : [])]);
    });
  }
  expect(Object.fromEntries(tally.failures)).toEqual({});
  const answers = Object.entries(ANSWERS).flatMap(([question, reasons]) => reasons.map((reason) => `${question}: ${reason}`));
  expect(tally.rare([...answers, ...SENTENCES], 10)).toEqual([]);
});

test('claims about elections and commits come true', () => {
  const tally = new Tally();
  for (let seed = 1; seed <= 2 * SEEDS; seed++) {
    const { run } = faultyRun(seed);
    run.runTo(run.head.number + (seed % 3 === 0 ? 0 : seed % 150));
    tally.add(`seed ${seed}, step ${run.head.number}`, quorumClaims(run));
  }
  expect(Object.fromEntries(tally.failures)).toEqual({});
  expect(tally.rare(QUORUM_CLAIMS, 3)).toEqual([]);
  // "Outcome uncertain" is always true, so it must stay the exception.
  const count = (kind: string): number => tally.counts.get(`side: ${kind}`) ?? 0;
  expect(count('uncertain')).toBeLessThan(count('can commit') / 2);
});

test('the next event and the preview of a delivery are what then happens', async () => {
  const { session } = await openTestSession();
  const shown = (): Frame => session.frame(session.store.getState().cursor);
  const previews = { complete: 0, waiting: 0 };
  for (let seed = 1; seed <= SEEDS / 2; seed++) {
    const { scenario, run } = faultyRun(seed);
    await session.openScenario(scenario, run.head.number + (seed % 20));
    const before = shown();
    const flying = before.flights.filter(({ status }) => status === 'flying');
    const flight = flying.find(({ message }) => view(before, message.to).faults.flushLatency > 50_000) ?? flying[0];
    const command = { type: 'deliver', message: flight?.id ?? 0 } as const;
    const preview = flight && whatIf(before, (await session.preview(command)) ?? [], flight.id, EN);
    if (flight !== undefined) await session.act(command);
    const actual: Frame[] = [];
    for (let next = session.upcoming(); next !== undefined && actual.length < 30; next = session.upcoming()) {
      await session.next();
      actual.push(shown());
      expect({ ...shown().event, time: shown().time }, `seed ${seed}`).toMatchObject(next);
    }
    if (flight === undefined || preview === undefined) continue;
    const { from, to, type, term } = flight.message;
    const sent = actual.flatMap((frame) => sentBy(frame).filter(({ message, copyOf }) => message.from === to && copyOf === 0));
    expect(
      sent.slice(0, preview.sends.length).map(({ message }) => message),
      `seed ${seed}`,
    ).toEqual(preview.sends);
    previews[preview.waitsForDisk ? 'waiting' : 'complete'] += 1;
    // A request of the current term gets a reply unless a disk error stops the node, so a complete preview must list it.
    const getsReply =
      (type === 'MsgHeartbeat' || type === 'MsgApp') && term >= view(before, to).term && !view(before, to).faults.failNextFlush;
    if (getsReply && !preview.waitsForDisk)
      expect(
        preview.sends.map((message) => message.to),
        `seed ${seed}`,
      ).toContain(from);
  }
  expect(previews.complete).toBeGreaterThan(10);
  expect(previews.waiting).toBeGreaterThan(1);
});
