import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { directoryOf } from '#node';
import manifest from '#package' with { type: 'json' };
import { decodeLink, presetScenario, runScenario } from '#scenario';
import { LocalRun, NEW_CLUSTER } from '#sim';
import { flotilla, folderWith } from './cli.testkit.ts';
import { SUBCOMMANDS } from './main.ts';

const NAMES = [...SUBCOMMANDS.keys()];

describe('arguments', () => {
  test.each(NAMES)('%s has --help, -h and --version, and rejects an unknown option', async (name) => {
    const help = await flotilla([name, '--help']);
    expect(help).toMatchObject({ code: 0, errors: '', out: expect.stringMatching(new RegExp(`^flotilla ${name} .*Exit codes:`, 's')) });
    expect(help.out).not.toMatch(/npm run|src\/|shared\//);
    expect(await flotilla([name, '-h'])).toEqual(help);
    expect(await flotilla([name, '--version'])).toMatchObject({ code: 0, out: manifest.version });
    expect(await flotilla([name, '--colour'])).toMatchObject({ code: 2, out: '', errors: `Unknown option '--colour'.\n\n${help.out}` });
  });

  test('without a command, --help lists the commands and --version prints the version', async () => {
    const { code, out } = await flotilla(['--help']);
    expect(code).toBe(0);
    for (const name of NAMES) expect(out).toMatch(new RegExp(`^  ${name} +\\w`, 'm'));
    expect(await flotilla(['--version'])).toMatchObject({ code: 0, out: manifest.version });
  });

  test.each([
    [['scenarios'], "Unknown command 'scenarios'."],
    [['constructor'], "Unknown command 'constructor'."],
    [['--port', '0'], 'A port is a whole number from 1 to 65535.'],
    [['--port', '8e3'], 'A port is a whole number from 1 to 65535.'],
    [['--host='], '--host : an IP address of this computer is needed.'],
    [['--host', '127.0.0.256'], '--host 127.0.0.256: an IP address of this computer is needed.'],
    [['serve', '9000'], "Unexpected argument '9000'."],
    [['site'], 'A folder to write to is needed.'],
    [['site', 'a', 'b'], "Unexpected argument 'b'."],
    [['site', 'package.json'], 'package.json is not a folder.'],
    [['wal'], 'The first argument must be verify, dump or keys.'],
    [['wal', 'verify'], 'verify needs a folder or a file.'],
    [['wal', 'verify', 'nothing'], 'no such folder or file: nothing'],
    [['wal', 'dump', '--rev', '3', 'src'], '--rev is an option of keys, not of dump.'],
    [['wal', 'verify', 'public'], 'no directory with a log found'],
    [['wal', 'dump', 'src', 'docs'], "Unexpected argument 'docs'."],
    [['transcripts'], 'There is nothing to run. Give the path of a transcript or of a folder of transcripts.'],
    [['transcripts', 'src/cli'], 'There is no .txt file in src/cli.'],
    [['chaos', '--minutes='], '--minutes : a number of minutes is needed.'],
  ])('%j is an error with exit code 2', async (args, sentence) => {
    const { code, out, errors } = await flotilla(args);
    expect([code, out, errors.split('\n')[0]]).toEqual([2, '', sentence]);
  });

  test('after --, --help is a file name', async () => {
    expect(await flotilla(['scenario', '--', '--help'])).toMatchObject({ code: 1, out: expect.stringContaining('--help cannot be read') });
  });
});

describe('--json', () => {
  test('scenario reports each check, and a link that replays to the same hash', async () => {
    const folder = folderWith({
      'a.raft': 'scenario: a\nseed: 11\nsteps:\n  expect leader by 2s\n  expect no leader\n',
      'b.raft': 'scenario: b\nsteps:\n  explode 3\n',
    });
    const { code, out, progress } = await flotilla(['scenario', '--json', '--link', folder]);
    const { passed, failed, files } = JSON.parse(out);
    expect([code, passed, failed]).toEqual([1, 1, 2]);
    expect(files[0].checks).toMatchObject([
      { ok: true, line: 4, text: 'expect leader by 2s', frame: files[0].frames },
      { ok: false, line: 5 },
    ]);
    expect(files[1]).toEqual({
      path: join(folder, 'b.raft'),
      checks: [{ ok: false, line: 3, column: 3, text: expect.stringContaining('Unknown command “explode”. An example') }],
    });
    const opened = decodeLink(files[0].link, presetScenario);
    expect(opened.ok && runScenario(opened.value.scenario, opened.value.step).last.hash).toBe(files[0].hash);
    expect(progress).toEqual([`1 of 2: ${join(folder, 'a.raft')}`, `2 of 2: ${join(folder, 'b.raft')}`, '']);
  });

  test('chaos prints the report that --out writes', async () => {
    const path = join(folderWith(), 'report.json');
    const { code, out, progress } = await flotilla(['chaos', '--runs', '2', '--threads', '1', '--json', '--out', path]);
    expect([code, `${out}\n`]).toEqual([0, readFileSync(path, 'utf8')]);
    expect(progress.at(-2)).toBe(`2 of 2 runs, ${JSON.parse(out).events} events, 0 failures`);
  });

  test('counterexample reports hits and misses', async () => {
    const breadth = await flotilla(['counterexample', 'M06', 'sound', '--breadth', '3', '--threads', '1', '--json']);
    expect(breadth.code).toBe(0);
    expect(JSON.parse(breadth.out).rules).toMatchObject([
      { rule: 'M06', found: true, property: 'one-vote', link: expect.stringMatching(/^#v1\//) },
      { rule: 'sound', found: false, exhausted: true },
    ]);
    const miss = await flotilla(['counterexample', 'M10', '--events', '2000', '--json']);
    expect([miss.code, JSON.parse(miss.out)]).toEqual([1, { rules: [{ rule: 'M10', found: false, events: 2000 }] }]);
    expect(miss.progress).toContainEqual(expect.stringMatching(/^M10: searching, \d+ events$/));
  });

  test('wal verifies and lists a directory, and finds damage', async () => {
    const run = new LocalRun(NEW_CLUSTER, 1);
    run.runTo(80);
    const files = directoryOf(run.durableFiles(1) ?? expect.unreachable());
    const intact = folderWith(Object.fromEntries(files.map(({ path, bytes }) => [`member/${path}`, bytes])));
    const verified = await flotilla(['wal', 'verify', '--json', intact]);
    expect(JSON.parse(verified.out)).toEqual({
      passed: 4,
      failed: 0,
      directories: [{ path: join(intact, 'member'), checks: 4, problems: [] }],
    });
    const { lines } = JSON.parse((await flotilla(['wal', 'dump', '--json', intact])).out);
    expect(lines.join('\n')).toBe((await flotilla(['wal', 'dump', intact])).out);
    expect(lines.at(-1)).toMatch(/^[1-9]\d* records$/);

    const damaged = folderWith(Object.fromEntries(files.map(({ path, bytes }) => [path, bytes.with(40, (bytes[40] ?? 0) ^ 1)])));
    const { code, out } = await flotilla(['wal', 'verify', '--json', damaged]);
    expect(code).toBe(1);
    expect(JSON.parse(out).directories[0].problems).toContainEqual({ what: 'reading as etcd', problem: expect.any(String) });
  });

  test('transcripts fails on a wrong answer, on a file that is no transcript and on a missing file', async () => {
    const folder = folderWith({ 'a.txt': 'vote\n----\nVoteWon\n', 'b.txt': 'vote\n----\nVoteLost\n', 'c.txt': '' });
    const { code, out } = await flotilla(['transcripts', '--json', folder, join(folder, 'd.txt')]);
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      passed: 1,
      failed: 3,
      transcripts: [
        { status: 'passed' },
        { status: 'failed', message: expect.stringContaining('  - VoteLost') },
        { status: 'failed', message: expect.stringContaining('not a transcript') },
        { status: 'failed', message: expect.stringContaining('does not exist') },
      ],
    });
    expect(await flotilla(['transcripts', '--rewrite', join(folder, 'b.txt')])).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, 'b.txt'), 'utf8')).toBe('vote\n----\nVoteWon\n');
  });
});

describe('site', () => {
  const PACKAGE = { 'dist/index.html': 'page', 'dist/assets/a.js': 'code', 'dist/assets/a.js.map': '{}', LICENSE: 'terms' };

  test('writes the page and the licence, without source maps', async () => {
    const folder = join(folderWith(), 'course/lab');
    const { code, out } = await flotilla(['site', '--json', folder], folderWith(PACKAGE));
    expect([code, JSON.parse(out)]).toEqual([0, { folder, files: 3, bytes: 13 }]);
    expect(readdirSync(folder, { recursive: true }).sort()).toEqual(['LICENSE.txt', 'assets', join('assets', 'a.js'), 'index.html']);
  });

  test('writes into a folder with files only with --force, and deletes nothing', async () => {
    const [root, folder] = [folderWith(PACKAGE), folderWith({ 'index.html': 'mine', 'notes.txt': 'mine' })];
    const contents = () => ['index.html', 'notes.txt'].map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(await flotilla(['site', folder], root)).toMatchObject({ code: 2, errors: expect.stringContaining('is not empty') });
    expect(contents()).toEqual(['mine', 'mine']);
    expect(await flotilla(['site', '--force', folder], root)).toMatchObject({ code: 0 });
    expect(contents()).toEqual(['page', 'mine']);
  });

  test.each([[['site', 'never-written']], [['--no-open']]])('%j says so if the page is not built', async (args) => {
    expect(await flotilla(args)).toMatchObject({ code: 1, errors: 'There is no dist/ to serve: run npm run build first.' });
  });
});

test.each([
  ['chaos --minutes 0.0001 --threads 1', '--runs 500', 'minutes', ({ runs }) => runs > 0 && runs < 500],
  ['counterexample sound --breadth 2 --threads 1', '--seed 4 --events 5 --pin', 'breadth', ({ rules }) => rules[0].exhausted],
  ['counterexample M06 --race', '--breadth 3 --crashes 0 --pin', 'race', ({ race }) => race[0].hits === 5],
])('%s runs with %s and warns of each ignored flag', async (command, ignored, option, hasRun) => {
  const { code, out, errors } = await flotilla(`${command} ${ignored} --json`.split(' '));
  const warnings = ignored.match(/--\w+/g).map((flag) => `Warning: ${flag} is ignored with --${option}.`);
  expect([code, hasRun(JSON.parse(out)), errors.split('\n').sort()]).toEqual([0, true, warnings.sort()]);
});

test('chaos --merge runs with the flags of the campaign and warns of them', async () => {
  const report = join(folderWith(), 'part.json');
  expect(await flotilla(['chaos', '--runs', '1', '--threads', '1', '--out', report])).toMatchObject({ code: 0, errors: '' });
  expect(await flotilla(['chaos', '--runs', '1', '--merge', report])).toMatchObject({
    code: 0,
    errors: 'Warning: --runs is ignored with --merge.',
  });
});
