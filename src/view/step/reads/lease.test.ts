import { expect, test } from 'vitest';
import { runSteps } from '#testkit/scenario/file/steps';
import { WHOLE_ZH as ZH } from '#testkit/view/text/whole-catalogue';
import { EN } from '../../text/index.ts';
import { expectedText } from '../index.ts';

test('a stale lease read after a transfer is blamed on the transfer', () => {
  const transfer = 'put x = 1 at 1; wait 130ms; transfer-leader 1 to 2; when node 2 is candidate: isolate 1';
  const read = 'when established 2: put x = 2 at 2; when answered 2: get x at 1; wait 1ms';
  const frame = runSteps(`${transfer}; ${read}`, 3, ['checkQuorum: on', 'leaseReads: on', 'firstTimeouts: 155 295 295']).frames.at(-1);
  const [english, chinese] = [EN, ZH].map((text) => expectedText(text, frame, frame.violations[0]));
  expect(english).toMatch(/transferred to \S*node 2/);
  expect(english).not.toContain('timeouts');
  expect(chinese).toContain('转移');
});
