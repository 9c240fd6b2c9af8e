import { expect, test } from 'vitest';
import { triesToStopMember } from './terminal.ts';

test.each([
  ['systemctl stop etcd', true],
  ['kill 12', true],
  ['systemctl status etcd', false],
  ['killer', false],
])('whether “%s” tries to stop the member: %s', (command, tries) => {
  expect(triesToStopMember({ command, output: [{ kind: 'error', text: `sh: ${command.split(' ')[0]}: not found` }] })).toBe(tries);
});
