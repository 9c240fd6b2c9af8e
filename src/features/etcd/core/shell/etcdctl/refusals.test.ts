/** The requests and flags that etcdctl refuses. The messages about sizes are those of a real etcdctl 3.4. */
import { expect, test } from 'vitest';
import { startedLab } from '../../conformance/lab.testkit.ts';

const lab = startedLab();
const putOf = (kilobytes) => `dd if=/dev/zero bs=1000 count=${kilobytes} 2>/dev/null | etcdctl put k`;
const EXHAUSTED = 'Error: rpc error: code = ResourceExhausted desc =';

test.each([
  ['etcdctl get a --min-mod-rev 2', 'Error: --min-mod-rev is not simulated'],
  ['etcdctl get a --max-create-rev=2', 'Error: --max-create-rev is not simulated'],
  ["printf '\\nget a --min-mod-rev 2\\n\\n\\n' | etcdctl txn", 'Error: --min-mod-rev is not simulated'],
  ['etcdctl put a 1 --max-request-bytes 9', 'Error: --max-request-bytes is not simulated'],
  ['etcdctl put a 1 --min-mod-rev 2', 'Error: unknown flag: --min-mod-rev'],
  [putOf(2_200), `${EXHAUSTED} trying to send message larger than max (2200008 vs. 2097152)`],
])('%s fails', (line, message) => {
  expect(lab.fails(1, line)).toContain(message);
});

test('a request that only the member finds too large has the message of the member', () => {
  lab.ok(2, 'etcd --max-request-bytes 1000; sleep 2');
  expect(lab.fails(2, putOf(700))).toContain(`${EXHAUSTED} grpc: received message larger than max (700007 vs. 525288)`);
});
