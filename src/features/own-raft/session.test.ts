/** A user's program in a session: it answers later, as the sandbox's worker does. */
import { describe, expect, test } from 'vitest';
import { decodeLink, runScenario, type Scenario } from '#scenario';
import { leaderOf } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { Host } from './core/adapter/host.ts';
import { cachedProgram } from './core/answer-cache.ts';
import { OWN_CLUSTER } from './core/check/check.ts';
import GOLDEN from './programs/golden-link.txt?raw';
import { classOf, native, REFERENCE } from './programs.testkit.ts';

const START: Scenario = { version: 1, name: 'own-raft', seed: 1, cluster: OWN_CLUSTER, acts: [] };

async function openLive(step = 30) {
  const hosts = new Map<number, Host>();
  const channel = { sent: 0, generation: 0 };
  const ask = async (lines: readonly string[]): Promise<string> => {
    channel.sent += lines.length;
    return lines
      .map((line) => {
        const { node } = JSON.parse(line);
        if (!hosts.has(node)) hosts.set(node, new Host(classOf(REFERENCE)));
        return hosts.get(node)?.answer(line);
      })
      .at(-1) as string;
  };
  const loseWorker = (): void => {
    hosts.clear();
    channel.generation += 1;
  };
  const testSession = await openTestSession();
  await testSession.session.openProgram(START, step, cachedProgram({ ask, generation: () => channel.generation }), 7);
  const expectNativeFrames = (): void => {
    const { head } = testSession.session.store.getState();
    expect(testSession.session.frame(head).hash).toBe(
      runScenario(testSession.session.scenario(), head, { program: native(REFERENCE) }).last.hash,
    );
  };
  return { ...testSession, channel, loseWorker, expectNativeFrames };
}

describe('a running program', () => {
  test('gives the frames of native code through a crash, a branch and a lost worker', async () => {
    const { session, loseWorker, expectNativeFrames } = await openLive();
    await session.act({ type: 'crash', node: leaderOf(session.frame(30))?.id ?? 0 });
    await session.runTo(60);
    expectNativeFrames();
    session.seek(20);
    await session.act({ type: 'campaign', node: 2 });
    await session.runTo(40);
    loseWorker();
    await session.runTo(70);
    expectNativeFrames();
  });

  test('is not asked again when the run is replayed', async () => {
    const { session, channel } = await openLive();
    await session.act({ type: 'pause', node: 1 });
    const { sent } = channel;
    await session.undo();
    expect([session.store.getState().head, channel.sent]).toEqual([30, sent]);
  });

  test('plays at auto speed', async () => {
    const { session, pass, expectNativeFrames } = await openLive(3);
    session.setPlay({ isAutoSpeed: true });
    session.play();
    await pass(15_000);
    session.pause();
    await session.settled();
    expect(leaderOf(session.frame(session.store.getState().cursor))).toBeDefined();
    expectNativeFrames();
  });

  test('is a recording in its link and in the address, so a reload shows the same frame', async () => {
    const { session, address } = await openLive();
    await session.act({ type: 'crash', node: 1 });
    await session.runTo(45);
    await session.settled();
    session.dispose();
    for (const fragment of [await session.share(), address.read()]) {
      expect(decodeLink(fragment, () => undefined)).toMatchObject({
        value: { scenario: { cluster: { code: { recording: { frames: 45 } } } } },
      });
      expect((await openTestSession({ fragment })).session.frame(45).hash).toBe(session.frame(45).hash);
    }
  });
});

describe('a recorded link of version 1', () => {
  const [fragment = ''] = GOLDEN.trim().split('\n');

  test.each(['act', 'fork', 'reseed'] as const)('refuses to %s', async (change) => {
    const { session } = await openTestSession({ fragment });
    const before = session.scenario();
    session.seek(5);
    await (change === 'act' ? session.act({ type: 'crash', node: 1 }) : session[change](2));
    expect([session.scenario() === before, session.store.getState().notice?.code]).toEqual([true, 'recorded-run']);
  });

  test('says that it ends only at its last step', async () => {
    const { session } = await openTestSession({ fragment });
    await session.runUntil({ name: 'term', happens: () => false });
    expect(session.store.getState().notice?.code).toBe('recording-end');
    session.previous();
    expect(session.store.getState().notice).toBeNull();
  });
});
