import '#testkit/page-features';
import { expect, test } from 'vitest';
import { openTestSession } from '#testkit/session/session';
import { defaultNode, nodeToLookInto } from './inside.ts';

test('a paused run opens at the node of its step, an address at the leader, and both at a selected node', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=116' });
  expect([nodeToLookInto(session), defaultNode(session)]).toEqual([2, 4]);
  session.select({ type: 'node', node: 5 });
  expect([nodeToLookInto(session), defaultNode(session)]).toEqual([5, 5]);
});
