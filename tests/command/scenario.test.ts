/** The command that a course runs over its files: what it says, and how it ends. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COURSE, decodeLink, runScenario } from '#scenario';
import { scenarioCommand } from '../../src/cli/scenario.ts';

const root = resolve(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'flotilla-course-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Outcome {
  readonly out: string;
  readonly complaints: string;
  readonly code: number | null;
}

async function scenario(...args: readonly string[]): Promise<Outcome> {
  const [said, complaints]: [string[], string[]] = [[], []];
  const code = await scenarioCommand(args, { say: (text) => said.push(text), complain: (text) => complaints.push(text) });
  return { out: said.join('\n'), complaints: complaints.join('\n'), code };
}

/** As people call it: another process, its exit code and its streams. */
function spawned(...args: readonly string[]): Outcome {
  const { stdout, stderr, status } = spawnSync(process.execPath, ['scripts/run.mjs', 'scripts/cli.ts', 'scenario', ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  return { out: stdout, complaints: stderr, code: status };
}

function fileWith(name: string, steps: string): string {
  const path = join(folder, name);
  writeFileSync(path, `scenario: ${name}\nseed: 11\nsteps:\n${steps}\n`);
  return path;
}

function filesIn(path: string): readonly string[] {
  const names = readdirSync(resolve(root, path)).filter((name) => name.endsWith('.raft'));
  return names.map((name) => join(path, name));
}

test('the presets and the example files pass, as a course would ask', async () => {
  const folders = ['src/scenario/presets', 'src/scenario/file/examples'];
  const files = folders.flatMap(filesIn);
  const { out, complaints, code } = await scenario(...folders);
  expect(out).toMatch(/\n[1-9]\d* passed, 0 failed$/);
  expect(out.match(/^src\/scenario\/.*\.raft$/gm)).toEqual(files);
  expect(out).toMatch(/ {2}✓ line \d+, frame \d+, \d+\.\d{3} ms: expect safe\n/);
  // Where a rule is broken the violation is what is expected.
  expect(out).toMatch(
    /figure-8\.raft\n(?: {2}✓.*\n)* {2}✓ line \d+, frame 140, \d+\.\d{3} ms: expect violation leader-completeness within 2s\n/,
  );
  expect([complaints, code]).toEqual(['', 0]);
  // As people call it there are etcd's servers, too.
  const alone = spawned('src/scenario/presets/etcd-put.raft');
  expect(alone).toEqual({ out: expect.stringMatching(/\n[1-9]\d* passed, 0 failed\n$/), complaints: '', code: 0 });
});

test('what does not hold, what cannot be read and what is not there are failures, each with its place', async () => {
  const good = fileWith('good.raft', '  expect leader by 2s');
  const wrong = fileWith('wrong.raft', '  expect leader by 2s\n  expect no leader');
  const vain = fileWith('vain.raft', '  drop MsgSnap');
  const unread = fileWith('unread.raft', '  crash old\n  explode 3');
  const { out, code } = await scenario('--link', good, wrong, vain, unread, join(folder, 'nowhere.raft'));
  expect(out).toMatch(/ {2}✗ line 5, frame \d+, .* ms: expect no leader/);
  expect(out).toContain(`✗ ${vain}:4 No MsgSnap is in flight at this moment.`);
  expect(out).toContain(
    `✗ ${unread}:4:9 “old” is not the name of a node. Did you mean these 2 lines: “let old = leader”, then “crash old”?`,
  );
  expect(out).toContain(`✗ ${unread}:5:3 Unknown command “explode”.`);
  expect(out).toContain('nowhere.raft cannot be read');
  expect(out).toMatch(/#v1\/[\w-]+\?step=\d+/);
  expect(out).toMatch(/\n2 passed, 5 failed$/);
  expect(code).toBe(1);
});

test('--link keeps the scenes and the questions of a file', async () => {
  const linkOf = async (steps: string) => {
    const link = decodeLink(/#\S+/.exec((await scenario('--link', fileWith('linked.raft', steps))).out)?.[0] ?? '', () => undefined);
    return link.ok ? link.value : expect.unreachable(link.problem.code);
  };
  const scene = '  view logs\n  when leader: scene "Elected": A note.';
  expect((await linkOf(scene)).bookmarks).toMatchObject([{ name: 'Elected', note: 'A note.', view: { name: 'logs' } }]);
  const lesson = `  ask "Who wins?": n == leader\n${scene}`;
  expect((await linkOf(lesson)).lesson?.source).toContain(lesson);
});

test.each(['05-crash', '01-two-leaders'])('--link on %s also prints the link to the end of its run', async (id) => {
  const path = join(folder, `${id}.txt`);
  writeFileSync(path, COURSE.find((each) => each.id === id).text);
  const [{ link, runLink, frames, hash }] = JSON.parse((await scenario('--link', '--json', path)).out).files;
  expect((await scenario('--link', path)).out).toContain(`\n  ${link}\n  ${runLink}\n`);
  expect([link, runLink]).toEqual([expect.stringMatching(/^#lesson\/v1\//), expect.stringMatching(/^#v1\//)]);
  const { scenario: run, step } = decodeLink(runLink, () => undefined).value;
  expect([step, runScenario(run, step).last.hash]).toEqual([frames, hash]);
});

test('--help says how it is used; no file and a wrong option are a sentence, and exit code 2', async () => {
  const usage = expect.stringContaining('npm run scenario -- [options] FILE…');
  expect(await scenario('--help')).toEqual({ out: usage, complaints: '', code: 0 });
  expect(await scenario()).toEqual({
    out: '',
    complaints: expect.stringMatching(/^There is no file to play\.\n\nnpm run scenario/),
    code: 2,
  });
  const wrong = await scenario('--links', 'x.raft');
  expect(wrong).toMatchObject({ out: '', complaints: expect.stringMatching(/^Unknown option '--links'/), code: 2 });
  expect(wrong.complaints).not.toMatch(/^\s+at /m);
});

test('a command without effect is a warning with its line, and the file passes', async () => {
  const path = fileWith('idle.raft', '  when established: restart 3\n  expect safe');
  const { out, code } = await scenario(path);
  expect(out).toContain(`! ${path}:4 warning: Nothing happens: the node is up.`);
  expect(code).toBe(0);
});
