/** Runs `flotilla own` as a process, because the checker needs a bundle for its thread. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { SNAPSHOT_SOURCE } from '#features/own-raft/core/paper/source.ts';
import PYTHON_REFERENCE from '#features/own-raft/programs/reference-py.txt?raw';
import { edited, native, REFERENCE } from '#features/own-raft/programs.testkit.ts';
import { SKELETONS } from '#features/own-raft/skeletons.ts';
import { fetchProgram } from '#programs';
import { decodeLink, loadRunOptions, runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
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

test('a correct program, even in UTF-16, gets a line for each stage and exit code 0', () => {
  const file = fileWith('raft.js', '');
  writeFileSync(file, `\ufeff${REFERENCE}`, 'utf16le');
  const { code, out } = own(file, '--runs', '2');
  expect([code, out.trim().split('\n').slice(3)]).toEqual([
    0,
    [
      '✓ Stage 4, Crashes: no violation in 2 runs',
      '✓ Stage 5, Everything: no violation in 2 runs',
      'Safe and live: passed.',
      'Follows Figure 2: passed.',
      'Three idle nodes send 40 requests per second.',
      'A pass is evidence, not proof: other runs may still fail.',
      'Snapshots were not checked. If the program has them, add --snapshots.',
    ],
  ]);
});

describe('grading', () => {
  const LATE = edited(REFERENCE, ['}\n    this.broadcast();', "}\n    this.env.setTimer('heartbeat', 50);"]);
  const resultsOf = (...args: readonly string[]) => {
    const path = join(folderWith(), 'results.json');
    const { code } = own(...args, '--gradescope', path);
    const results = JSON.parse(readFileSync(path, 'utf8'));
    return {
      code,
      output: results.output,
      scores: results.tests.map(({ score, max_score }) => `${score}/${max_score}`).join(' '),
      tests: results.tests,
    };
  };

  test('a harmless departure has exit code 1 and the released JSON, unless it is allowed', () => {
    const file = fileWith('raft.js', LATE);
    const [strict, lenient] = [own(file, '--runs', '1', '--json'), own(file, '--runs', '1', '--json', '--allow-departures')];
    const results = { safeAndLive: true, followsFigure2: false, departures: [{ rule: 'first-heartbeat' }], faults: [] };
    expect([strict.code, JSON.parse(strict.out)]).toMatchObject([
      1,
      { ...results, passed: false, stages: [{ passed: false }], failure: { rule: 'first-heartbeat' } },
    ]);
    expect([lenient.code, JSON.parse(lenient.out)]).toMatchObject([0, { ...results, passed: true, failure: null }]);
  });

  test('the report is the same on one thread and on three', () => {
    const file = fileWith('raft.js', LATE.replaceAll('this.env.persist();', ''));
    const [one, three] = ['1', '3'].map(
      (threads) => own(file, '--runs', `${sampleSize(6, 3)}`, '--all-stages', '--json', '--threads', threads).out,
    );
    expect(JSON.parse(one ?? '')).toMatchObject({ safeAndLive: false, stages: { length: 5 } });
    expect(three).toBe(one);
  }, 180_000);

  test('--gradescope scores every stage', () => {
    const { code, scores, tests } = resultsOf(fileWith('raft.js', REFERENCE.replaceAll('this.env.persist();', '')), '--runs', '1');
    expect([code, scores, tests[3].output]).toEqual([1, '20/20 20/20 20/20 0/20 0/20', expect.stringContaining('[persist-vote]')]);
  });

  test('departures in all six stages cost less than one failed stage, and nothing if they are allowed', () => {
    const file = fileWith('raft.ts', edited(SNAPSHOT_SOURCE, ['this.currentTerm += 1;', 'this.currentTerm += 2;']));
    expect(resultsOf(file, '--runs', '1', '--snapshots').scores).toBe(Array(6).fill('17/20').join(' '));
    expect(resultsOf(file, '--runs', '1', '--stage', '6', '--allow-departures').scores).toBe('20/20');
  });

  test('--gradescope also writes its file if the program does not compile', () => {
    const none = '0/20 0/20 0/20 0/20 0/20';
    expect(resultsOf(fileWith('raft.ts', 'class {'))).toMatchObject({
      code: 2,
      scores: none,
      output: expect.stringContaining('SyntaxError'),
    });
    const compiler = `${NODE} -e "console.error('raft.go:7: undefined: x'); process.exitCode = 1"`;
    expect(resultsOf('--exec', compiler)).toMatchObject({
      code: 2,
      scores: none,
      output: expect.stringContaining('raft.go:7: undefined: x'),
    });
  });
});

test('--trace lists the reported run with its prints, which survive an exception and cannot control the terminal', () => {
  const source = edited(
    REFERENCE,
    ['this.lastApplied = 0;', "this.lastApplied = 0; console.log('born', env.id);"],
    ['onRequestVote(args) {', "onRequestVote(args) { console.log('asked'); throw new Error('\\u001b[2J');"],
  );
  const { out } = own(fileWith('raft.js', source), '--trace');
  expect(out).toMatch(/Step 1, 0 ms, node 1: constructor.*\n.*\n {2}printed {3}born 1\n[\s\S]*printed {3}asked\n {2}state before the call/);
  expect([out.match(/born/g)?.length, out.includes('\u001b')]).toEqual([3, false]);
});

test('a failure prints the rule, the call and a link, with exit code 1', () => {
  const { code, out } = own(fileWith('raft.js', edited(REFERENCE, ['isCurrent && isFree', 'isCurrent'])), '--stage', '1');
  expect(code).toBe(1);
  expect(out).toMatch(
    /^Stage 1, Election, run \d+\. The cluster has \d nodes\. This call on node \d breaks the rule one-vote:\n {2}onRequestVote/,
  );
  expect(out).toMatch(
    /\[one-vote\]\nThe cluster has 3 nodes\. A node votes for at most one candidate[\s\S]*onRequestVote\(args: \{ term: 1[\s\S]*\nhttp:\S+#v1\/\S+\?step=\d+\n$/,
  );
});

test('the departures of a failing run follow it with their calls, and are not called allowed', () => {
  const source = edited(
    REFERENCE,
    ['= saved.currentTerm', '= saved.currentTerm || 1'],
    ['onRequestVote(args) {', 'onRequestVote(args) { this.typo();'],
  );
  const { out } = own(fileWith('raft.js', source), '--allow-departures');
  expect(out.split('\n').filter((line) => /\[program-failed\]|constructor/.test(line))).toEqual([
    expect.stringContaining('[program-failed]'),
    expect.stringContaining('This run also departed from [restore] in constructor: currentTerm: found 1, expected 0'),
    expect.stringMatching(/^constructor\(/),
    expect.stringContaining('This run also departed from [term-change] in constructor: currentTerm: found 1, expected 0'),
    expect.stringMatching(/^constructor\(/),
  ]);
  expect(out).not.toMatch(/allowed/i);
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
    const file = fileWith('raft.go', edited(SKELETONS[2]?.text ?? '', ['// Begin here:', 'fmt.Println("born", env.ID) //']));
    expect(spawnSync('go', ['build', '-o', `${file}.exe`, file]).status).toBe(0);
    expect(JSON.parse(own('--exec', `${file}.exe`, '--json').out).failure).toMatchObject({
      stage: 1,
      rule: 'election-timer',
      call: { printed: ['born 1'] },
    });
  });
});

const WITH_SNAPSHOTS = import.meta.glob('../features/own-raft/programs/snapshots/*-{py,go,mjs}.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

for (const [path, source] of Object.entries(WITH_SNAPSHOTS)) {
  const isGo = path.endsWith('-go.txt');
  const interpreter = path.endsWith('-py.txt') ? 'python3' : 'node';
  test.runIf(isGo ? has('go', 'version') : has(interpreter, '--version'))(
    `${path.split('/').at(-1)} passes the stage for snapshots`,
    () => {
      const file = fileWith(`raft.${/(\w+)\.txt$/.exec(path)[1]}`, source);
      if (isGo) expect(spawnSync('go', ['build', '-o', `${file}.exe`, file]).status).toBe(0);
      const runs = String(sampleSize(11, 4));
      const { out } = own('--exec', isGo ? `${file}.exe` : `${interpreter} ${file}`, '--stage', '6', '--runs', runs, '--json');
      expect(JSON.parse(out)).toMatchObject({ passed: true, failure: null });
    },
    180_000,
  );
}

describe.runIf(has('python3', '--version'))('Python', () => {
  const skeleton = SKELETONS[1]?.text ?? '';
  const program = skeleton.replace(/^class Raft:[\s\S]*?(?=^# The rest)/m, () => PYTHON_REFERENCE);
  const report = (source: string, ...args: readonly string[]) =>
    JSON.parse(own('--exec', `python3 ${fileWith('raft.py', source)}`, '--json', ...args).out);

  test('the skeleton fails stage 1 for want of a timer', () => {
    expect(report(skeleton).failure).toMatchObject({ stage: 1, rule: 'election-timer' });
  });

  test('print() becomes an effect, also before an exception', () => {
    const source = edited(skeleton, ['# Begin here:', 'print("born", env.id); 1 / 0 #']);
    expect(report(source).failure).toMatchObject({ message: expect.stringContaining('ZeroDivisionError'), call: { printed: ['born 1'] } });
  });

  test('a class attribute that the nodes share is named', () => {
    const source = edited(skeleton, ['class Raft:', 'class Raft:\n    votes = set()'], ['# Begin here:', 'self.votes.add(env.id) #']);
    expect(report(source).failure.message).toContain('the class attribute votes has changed');
  });

  test('a correct program makes the same runs as its JavaScript twin', () => {
    const runs = String(sampleSize(2, 1));
    expect(report(program, '--runs', runs)).toEqual(JSON.parse(own(fileWith('raft.js', REFERENCE), '--json', '--runs', runs).out));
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
  [['raft.js', '--stage', '7'], '--stage 7: a number from 1 to 6'],
  [['raft.js', '--stage', '2', '--snapshots'], '--snapshots adds stage 6'],
  [['raft.js', '--runs', '0'], '--runs 0'],
  [['raft.js', '--exec', 'x'], "Unexpected argument 'raft.js'"],
  [['raft.py'], 'with --exec'],
  [['--init', 'rust'], 'typescript, python or go'],
  [['no-such-file.js'], 'no-such-file.js cannot be read'],
])('%j is refused with exit code 2', async (args, message) => {
  expect(await flotilla(['own', ...args])).toMatchObject({ code: 2, errors: expect.stringContaining(message) });
});
