/** Runs `flotilla own` as a process, because the checker needs a bundle for its thread. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import PYTHON_REFERENCE from '#features/own-raft/programs/reference-py.txt?raw';
import { edited, native, REFERENCE } from '#features/own-raft/programs.testkit.ts';
import { SKELETONS } from '#features/own-raft/skeletons.ts';
import { fetchProgram } from '#programs';
import { decodeLink, loadRunOptions, runScenario } from '#scenario';
import { flotilla, folderWith } from './cli.testkit.ts';

const bundle = mkdtempSync(resolve('node_modules/.own-test-'));
const has = (program: string, argument: string) => spawnSync(program, [argument]).status === 0;
const NODE = JSON.stringify(process.execPath);

beforeAll(async () => {
  const rolldownOptions = { output: { entryFileNames: 'cli.mjs', codeSplitting: false } };
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: { ssr: 'scripts/cli.ts', outDir: bundle, rolldownOptions },
  });
}, 180_000);
afterAll(() => rmSync(bundle, { recursive: true, force: true }));

function own(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(bundle, 'cli.mjs'), 'own', ...args], { encoding: 'utf8' });
  return { code: status, out: stdout, errors: stderr };
}

function fileWith(name: string, text: string): string {
  return join(folderWith({ [name]: text }), name);
}

async function frameOfLink(link: string, step: number) {
  const decoded = decodeLink(link, () => undefined);
  if (!decoded.ok) throw new Error(decoded.problem.code);
  const { scenario } = decoded.value;
  return { ...decoded.value, frame: runScenario(scenario, step, await loadRunOptions(scenario, fetchProgram)).last };
}

test('a correct program gets a line for each stage and exit code 0', () => {
  const { code, out } = own(fileWith('raft.js', REFERENCE), '--runs', '2');
  expect([code, out.trim().split('\n').length, out.split('\n')[3]]).toEqual([0, 5, '✓ Stage 4, Crashes: no violation in 2 runs']);
});

test('a failure prints the rule, the call and a link, with exit code 1', () => {
  const { code, out } = own(fileWith('raft.js', edited(REFERENCE, ['isCurrent && isFree', 'isCurrent'])), '--stage', '1');
  expect(code).toBe(1);
  expect(out).toMatch(
    /\[one-vote\]\nA node votes for at most one candidate[\s\S]*onRequestVote\(args: \{ term: 1[\s\S]*\nhttp:\S+#v1\/\S+\?step=\d+\n$/,
  );
});

test('a sandbox that is stuck in built-in functions is ended by the clock', () => {
  const source = edited(REFERENCE, ['this.currentTerm += 1;', 'const large = new Array(2e6).fill(1); for (;;) large.slice();']);
  const { code, out } = own(fileWith('raft.js', source), '--json');
  expect([code, JSON.parse(out).failure]).toMatchObject([
    1,
    { rule: 'program-failed', message: expect.stringContaining('did not finish'), step: 4 },
  ]);
});

test('a program that cannot be run has exit code 2, also with --json', () => {
  const file = fileWith('raft.ts', '\nclass {');
  expect(own(file)).toMatchObject({ code: 2, errors: expect.stringContaining('raft.ts: Line 2: SyntaxError') });
  const { code, out } = own('--exec', 'exit 3', '--json');
  expect([code, JSON.parse(out)]).toEqual([
    2,
    { passed: false, error: "The command 'exit 3' ended before its first answer (exit code 3)." },
  ]);
});

describe('a child process', () => {
  const ANSWER = `'{"effects":[{"type":"setTimer","name":"election","min":150}],"state":{"role":"follower","currentTerm":0,"votedFor":null,"commitIndex":0}}\\n'`;

  test.each([
    ['dies', 'process.exit(7)', 'ended without an answer (exit code 7)'],
    ['loops', 'for (;;);', 'did not finish in time'],
    ['prints to stdout', "console.log('debugging')", 'print debugging text to stderr. The line: debugging'],
    ['answers twice', `process.stdout.write(${ANSWER}.repeat(2))`, 'more than one line'],
    ['floods', "process.stdout.write('x'.repeat(3e6))", 'larger than 1 MB'],
    ['omits its state', `console.log('{"effects":[]}')`, 'state is undefined; expected: object'],
  ])('that %s fails with one clear message', (_name, statement, message) => {
    const script = `require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => { if (JSON.parse(line).node === 1) process.stdout.write(${ANSWER}); else { ${statement} } });`;
    const { code, out } = own('--exec', `${NODE} ${fileWith('child.cjs', script)}`, '--json');
    expect([code, JSON.parse(out).failure]).toMatchObject([
      1,
      { rule: 'program-failed', node: 2, message: expect.stringContaining(message) },
    ]);
  });
});

describe('--init', () => {
  test('writes a skeleton by language or by file name, and never overwrites a file', async () => {
    const folder = folderWith();
    expect(await flotilla(['own', '--init', 'python', join(folder, 'a.py')])).toMatchObject({
      code: 0,
      out: expect.stringContaining('--exec "python3'),
    });
    expect(await flotilla(['own', '--init', join(folder, 'b.go')])).toMatchObject({ code: 0 });
    expect(await flotilla(['own', '--init=go', join(folder, 'a.py')])).toMatchObject({
      code: 2,
      errors: expect.stringContaining('already exists'),
    });
    expect(['a.py', 'b.go'].map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual([SKELETONS[1]?.text, SKELETONS[2]?.text]);
  });

  test.runIf(has('go', 'version'))('the Go skeleton fails stage 1 for want of a timer', () => {
    const file = fileWith('raft.go', SKELETONS[2]?.text ?? '');
    expect(spawnSync('go', ['build', '-o', `${file}.exe`, file]).status).toBe(0);
    expect(JSON.parse(own('--exec', `${file}.exe`, '--json').out).failure).toMatchObject({ stage: 1, rule: 'election-timer' });
  });
});

describe.runIf(has('python3', '--version'))('Python', () => {
  const skeleton = SKELETONS[1]?.text ?? '';
  const program = skeleton.replace(/^class Raft:[\s\S]*?(?=^# The rest)/m, () => PYTHON_REFERENCE);
  const report = (source: string, ...args: readonly string[]) =>
    JSON.parse(own('--exec', `python3 ${fileWith('raft.py', source)}`, '--json', ...args).out);

  test('the skeleton fails stage 1 for want of a timer', () => {
    expect(report(skeleton).failure).toMatchObject({ stage: 1, rule: 'election-timer' });
  });

  test('a correct program makes the same runs as its JavaScript twin', () => {
    expect(report(program, '--runs', '2')).toEqual(JSON.parse(own(fileWith('raft.js', REFERENCE), '--json', '--runs', '2').out));
  });

  test('the link of a failure has the frame hashes of the JavaScript twin, and neither the source nor the command', async () => {
    const { failure } = report(
      edited(program, ['self.voted_for = args["candidateId"]\n            self.env.persist()', 'self.voted_for = args["candidateId"]']),
      '--stage',
      '4',
    );
    const { scenario, step, frame } = await frameOfLink(failure.link, failure.steps);
    const twin = native(edited(REFERENCE, ['args.candidateId;\n      this.env.persist();', 'args.candidateId;']));
    expect([failure.rule, step, frame.hash]).toEqual([
      'persist-vote',
      failure.step - 1,
      runScenario(scenario, failure.steps, { program: twin }).last.hash,
    ]);
    expect(JSON.stringify(scenario)).not.toMatch(/python|voted_for/);
  });
});

test.each([
  [[], 'Give a JavaScript or TypeScript file'],
  [['raft.js', '--stage', '6'], '--stage 6: a number from 1 to 5'],
  [['raft.js', '--runs', '0'], '--runs 0'],
  [['raft.js', '--exec', 'x'], "Unexpected argument 'raft.js'"],
  [['raft.py'], 'with --exec'],
  [['--init', 'rust'], 'typescript, python or go'],
  [['no-such-file.js'], 'no-such-file.js cannot be read'],
])('%j is refused with exit code 2', async (args, message) => {
  expect(await flotilla(['own', ...args])).toMatchObject({ code: 2, errors: expect.stringContaining(message) });
});
