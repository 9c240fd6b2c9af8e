import { expect, test } from 'vitest';
import { flotilla, folderWith } from './cli.testkit.ts';

const lesson = (index) => `scenario: x
steps:
  when agreed: scene "Settled"
  ask "Is entry ${index} (term 1) on node 3 committed at this moment?"
  choice "Yes" if nodes[3].commit >= ${index} and termAt(3, ${index}) == 1
  choice "No" if not (nodes[3].commit >= ${index} and termAt(3, ${index}) == 1)
  scene "": {explanation}
`;

test('a generated question that no longer fits its run fails the file', async () => {
  const { out } = await flotilla(['scenario', folderWith({ 'fits.raft': lesson(1), 'stale.raft': lesson(2) })]);
  expect(out).toContain('stale.raft:4 This question no longer fits the run.');
  expect(out).toContain('1 passed, 1 failed');
});
