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

const comparison = (versus) => `scenario: x
versus: ${versus}
steps:
  when agreed: partition follower | rest
  put x = 1 at leader
  after 700ms: heal-all
  expect leader not 1 by 2s
`;

test('a comparison prints both outcomes', async () => {
  const { out } = await flotilla(['scenario', folderWith({ 'a.raft': comparison('preVote on') })]);
  expect(out).toMatch(/as written: Node \d has taken over.*versus preVote on: Node \d led throughout/s);
});

test('the existing fields of a comparison describe its first run', async () => {
  const resultOf = async (text) => JSON.parse((await flotilla(['scenario', '--json', folderWith({ 'a.raft': text })])).out).files[0];
  const { versus, checks, hash, frames } = await resultOf(comparison('without 1'));
  const alone = await resultOf(comparison('').replace('versus: \n', '# no comparison\n'));
  expect({ checks, hash, frames }).toEqual({ checks: alone.checks, hash: alone.hash, frames: alone.frames });
  expect(versus).toMatchObject({ change: 'without 1', differs: true, outcomes: [{ hasViolation: false }, { hasViolation: false }] });
});

test('a command that the comparison cannot leave out fails the file at its line', async () => {
  const { out } = await flotilla(['scenario', folderWith({ 'a.raft': comparison('without 9') })]);
  expect(out).toMatch(/✗ line 2.*versus: without 9\n.*write “versus: without 3”/);
});

test('each side of a comparison has the defaults of its own program, and the link states them', async () => {
  const text = 'scenario: x\ncluster:\n  voters: 3\nversus: raftexample on\nsteps:\n  put x = 1 at 1\n  wait 1s\n';
  const [{ versus, link }] = JSON.parse((await flotilla(['scenario', '--json', '--link', folderWith({ 'a.raft': text })])).out).files;
  expect(versus.differs).toBe(true);
  expect(new URLSearchParams(link.split(/[?&]/).at(-1)).get('versus')).toBe('raftexample on; faithful on');
});

const fileOf = (step: string): string => folderWith({ 'a.raft': `scenario: x\nsteps:\n  when agreed: ${step}\n` });

test('a file that has not checked what it says fails, and the corrected line is shown', async () => {
  const { code, out } = await flotilla(['scenario', fileOf('expect safe within 5s')]);
  expect({ code, out }).toEqual({ code: 1, out: expect.stringMatching(/“when agreed: expect safe for 5s”.*0 passed, 1 failed/s) });
});

test('a warning changes the exit code only with --strict', async () => {
  expect((await flotilla(['scenario', fileOf('partition 1')])).code).toBe(0);
  expect(await flotilla(['scenario', '--strict', fileOf('partition 1')])).toMatchObject({
    code: 1,
    out: expect.stringContaining('1 warning'),
  });
  expect((await flotilla(['scenario', '--strict', fileOf('isolate 1')])).code).toBe(0);
});

test('JSON has separate fields for what was found and what was meant', async () => {
  const checkOf = async (step: string) => JSON.parse((await flotilla(['scenario', '--json', fileOf(step)])).out).files[0].checks[0];
  expect(await checkOf('expect term 9')).toMatchObject({
    text: 'when agreed: expect term 9',
    actual: expect.stringContaining('the term is 1'),
  });
  expect(await checkOf('crash node 1')).toMatchObject({ suggestion: ['when agreed: crash 1'] });
});
