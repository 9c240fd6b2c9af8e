import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { branchVersus } from '#scenario';
import { type ComparedTestSession, compare, framesShown, openCompared, scenarioOf } from './comparison.testkit.ts';

const STAGED = ['step 30: crash 2', 'step 40: put x = 1 at 3', 'step 50: restart 2'];
const CRASH = { type: 'crash', node: 4 } as const;

async function pageOf({ session, comparison }: ComparedTestSession) {
  await session.idle();
  const { versus, cursor, head, replacedCommands } = session.store.getState();
  const hashes = versus === null ? [session.frame(cursor).hash] : framesShown(comparison).map(({ hash }) => hash);
  return { versus, cursor, head, replacedCommands, hashes, now: session.now() };
}

async function comparedBranch(): Promise<ComparedTestSession> {
  const { session } = await compare(scenarioOf(STAGED), await branchVersus(scenarioOf([STAGED[0], 'step 45: pause 1'])));
  return openCompared({ fragment: await session.share() });
}

test('opening, changing and closing a comparison are undo steps', async () => {
  const testSession = await openCompared({ fragment: '#calm-election?step=30' });
  const { session, comparison } = testSession;
  const steps = [
    () => session.act(CRASH),
    () => comparison.open('without 1'),
    () => comparison.open('voters 4'),
    () => comparison.close(1),
  ];
  const pages = [await pageOf(testSession)];
  for (const step of steps) pages.push(await step().then(() => pageOf(testSession)));
  for (const page of pages.toReversed().slice(1)) expect(await session.undo().then(() => pageOf(testSession))).toEqual(page);
  for (const page of pages.slice(1)) expect(await session.redo().then(() => pageOf(testSession))).toEqual(page);
});

test('Undo reopens a comparison that a command has ended', async () => {
  const testSession = await compare(scenarioOf(STAGED), 'without 3');
  await testSession.comparison.seek(0, 35);
  const before = await pageOf(testSession);
  await testSession.session.act(CRASH);
  expect(await pageOf(testSession)).toMatchObject({ versus: null, replacedCommands: 2 });
  await testSession.session.undo();
  expect([await pageOf(testSession), testSession.session.store.getState().notice]).toEqual([before, null]);
});

test('a branch that came with a link outlasts its comparison', async () => {
  const { session, comparison } = await comparedBranch();
  await comparison.close(1);
  expect(session.branches().map(({ acts }) => acts.map(({ command }) => command.type))).toEqual([['pause']]);
});

test('a command counts the later commands of both branches, and those that they share once', async () => {
  const testSession = await comparedBranch();
  await testSession.comparison.seek(0, 20);
  await testSession.session.act(CRASH);
  expect((await pageOf(testSession)).replacedCommands).toBe(4);
});

test('Undo takes only the last of two quick commands from a branch', async () => {
  const { session, second, comparison } = await comparedBranch();
  await comparison.seek(0, 20);
  await Promise.all([session.act(CRASH), session.act({ type: 'pause', node: 5 }), session.undo()]);
  await session.idle();
  expect(second.scenario().acts.map(({ command }) => command)).toEqual([CRASH]);
});

test('Undo and Redo restore both positions after any moves', async () => {
  const MOVES = {
    next: ({ session }: ComparedTestSession) => session.stepToKeyEvent(1),
    event: ({ session }: ComparedTestSession) => session.next(),
    seek: ({ comparison }: ComparedTestSession, draw: number) => comparison.seek(draw % 2 === 0 ? 0 : 1, draw),
    crash: ({ session }: ComparedTestSession, draw: number) => session.act({ type: 'crash', node: 1 + (draw % 4) }),
  };
  const move = fc.tuple(fc.constantFrom(...Object.values(MOVES)), fc.nat(70));
  const versus = fc.constantFrom('preVote on', 'latency 20ms', 'without 1', await branchVersus(scenarioOf(['step 35: pause 1'])));
  const property = fc.property(versus, fc.array(move, { minLength: 3, maxLength: 4 }), async (change, moves) => {
    const testSession = await compare(scenarioOf(STAGED), change);
    for (const [make, draw] of moves) {
      await make(testSession, draw);
      const before = await pageOf(testSession);
      await Promise.all([testSession.session.undo(), testSession.session.redo()]);
      expect(await pageOf(testSession)).toEqual(before);
    }
  });
  await fc.assert(property, { numRuns: 2 });
});
