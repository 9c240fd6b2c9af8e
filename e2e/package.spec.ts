/** Packs the project, installs the tarball into an empty project, and uses it there. FLOTILLA_INSTALL names another source, such as a git URL. */
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

const ROOT = resolve(import.meta.dirname, '..');
/** Without the variables of an enclosing `npm test`, which would point npm at the checkout. */
const env = { ...process.env, npm_config_local_prefix: undefined, FORCE_COLOR: undefined, FLOTILLA_KEEP_DIST: undefined };
let project = '';

const run = (command: string): string => execSync(command, { cwd: project, env, encoding: 'utf8', stdio: 'pipe' });
const installed = (...path: string[]): string => join(project, 'node_modules/flotilla', ...path);
const textsIn = (folder: string, ending: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((name) =>
    name.endsWith(ending) ? readFileSync(join(folder, name), 'utf8') : [],
  );

function codeBlocks(page: string, language: string): string[] {
  const blocks = readFileSync(join(ROOT, 'docs', page), 'utf8').matchAll(/^```(\w+)\n(.*?)^```$/gms);
  return [...blocks].flatMap(([, found, code = '']) => (found === language ? code : []));
}

function pack(): string {
  // Other tests are being served from dist/, so it must not be rebuilt.
  execSync(`npm pack --pack-destination "${project}"`, { cwd: ROOT, env: { ...env, FLOTILLA_KEEP_DIST: 'yes' }, stdio: 'pipe' });
  const tarball = join(project, readdirSync(project).find((name) => name.endsWith('.tgz')) ?? '');
  expect(statSync(tarball).size).toBeLessThan(10_000_000);
  return tarball;
}

test.beforeAll(() => {
  test.setTimeout(600_000);
  project = mkdtempSync(join(tmpdir(), 'flotilla-consumer-'));
  writeFileSync(join(project, 'package.json'), '{ "name": "consumer", "private": true, "type": "module" }');
  run(`npm install --no-audit --no-fund "${process.env.FLOTILLA_INSTALL ?? pack()}"`);
});

test.afterAll(() => rmSync(project, { recursive: true, force: true }));

// macOS has only one loopback address.
for (const host of [undefined, process.platform === 'darwin' ? '127.0.0.1' : '127.0.0.2']) {
  test(`the installed command serves the page on ${host ?? 'loopback'}, and a leader is elected`, async ({ page, complaints, baseURL }) => {
    const args = ['--no-open', '--port', String(Number(new URL(baseURL ?? '').port) + 1_000), ...(host ? ['--host', host] : [])];
    const server = spawn(process.execPath, [join(project, 'node_modules/.bin/flotilla'), ...args], { cwd: project, env });
    const exit = once(server, 'exit');
    try {
      const [line] = await Promise.race([once(server.stdout, 'data'), exit]);
      const address = /http:\S+/.exec(String(line))?.[0] ?? '';
      expect(new URL(address).hostname).toBe(host ?? '127.0.0.1');
      await page.goto(`${address}?layout=lab#calm-election?step=0`);
      const cluster = new ClusterPage(page);
      await cluster.settled();
      await expect(cluster.leader()).toHaveCount(0);
      await cluster.elect();
      await cluster.expectInHelp(`Flotilla ${JSON.parse(readFileSync(installed('package.json'), 'utf8')).version}`);
      await page.goto(`${address}manual/screen.html`);
      await expect(page.locator('main img').first()).toHaveJSProperty('naturalWidth', 1366);
      await page.goto('about:blank');
      // The watcher expects 127.0.0.1 for navigations and for the first requests of a page.
      complaints.splice(0, complaints.length, ...complaints.filter((text) => !text.startsWith(`a request to ${address}`)));
    } finally {
      server.kill();
    }
    expect(await exit).toEqual([0, null]);
  });
}

test('the package has every picture of the manual', () => {
  // Only the repository's README shows the animation.
  const stills = readdirSync(join(ROOT, 'docs/pictures')).filter((name) => !name.endsWith('.gif'));
  expect(readdirSync(installed('docs/pictures'))).toEqual(stills);
  expect(textsIn(installed('docs'), '.md').join()).not.toContain('.gif)');
  const shown = textsIn(installed('dist/manual'), '.html').flatMap((html) => html.match(/(?<=<img src=")[^"]+/g) ?? []);
  expect(shown).not.toEqual([]);
  expect(readdirSync(installed('dist/manual'))).toEqual(expect.arrayContaining(shown));
});

test('own checks a program in the sandbox of the installed package', () => {
  copyFileSync(join(ROOT, 'src/features/own-raft/programs/reference.txt'), join(project, 'correct.js'));
  expect(run('npx --no -- flotilla own correct.js --runs 1')).toContain('✓ Stage 5');
  expect(run('npx --no -- flotilla own --init typescript')).toContain('flotilla own raft.ts');
  expect(run('npx --no -- flotilla own raft.ts || echo failed')).toMatch(/election-timer.*failed/s);
});

test('the examples of docs/cli.md succeed, and transcripts without a path does not', () => {
  writeFileSync(join(project, 'election.raft'), codeBlocks('cli.md', 'raft').join(''));
  const commands = codeBlocks('cli.md', 'sh').flatMap((block) => block.trim().split('\n'));
  // --no keeps npx from looking for the name in a registry.
  const output = commands.map((command) => run(command.replace(/^npx /, 'npx --no -- '))).join('');
  for (const expected of [/1 passed, 0 failed/, /one-vote after 3 choices/, /\b4 runs of \d+ events/]) expect(output).toMatch(expected);
  expect(readdirSync(join(project, 'www/raft'))).toEqual(expect.arrayContaining(['index.html', 'THIRD-PARTY.txt', 'LICENSE.txt']));
  expect(run(`npx --no -- flotilla scenario "${ROOT}/src/scenario/presets/etcd-put.raft"`)).toMatch(/ 0 failed\n$/);
  expect(() => run('npx --no -- flotilla transcripts')).toThrow('There is nothing to run.');
});

test('the examples of docs/library.md print what they say, type-check, and bundle for a browser', async () => {
  const examples = codeBlocks('library.md', 'js');
  expect(examples).toHaveLength(3);
  const expected = (code: string) => [...code.matchAll(/; \/\/ (.*\n)/g)].map(([, line]) => line).join('');
  for (const [i, code] of examples.entries()) {
    writeFileSync(join(project, `example-${i}.js`), code);
    expect(run(`node example-${i}.js`)).toBe(expected(code));
  }
  expect(run('node node_modules/flotilla/docs/examples/key-value.mjs')).toMatch(/^(node \d: \{"x":"1","y":"2"\}\n){2}$/);
  writeFileSync(join(project, 'throws.js'), "import { Cluster } from 'flotilla/sim';\nnew Cluster({ voters: 0 });\n");
  expect(() => run('node throws.js'), 'the stack trace is readable').toThrow(/at new Cluster \(.*:\d+:\d{1,2}\)/);

  copyFileSync(installed('docs/examples/key-value.mjs'), join(project, 'key-value.mjs'));
  const wrong =
    "import { Cluster } from 'flotilla/sim';\n// @ts-expect-error\nexport const term: string | undefined = new Cluster().frame.nodes[0]?.term;\n";
  writeFileSync(join(project, 'typed.ts'), wrong);
  const compilerOptions = { strict: true, noEmit: true, allowJs: true, checkJs: true, skipLibCheck: false, target: 'ES2024', types: [] };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['example-*.js', '*.mjs', '*.ts'] }));
  for (const module of ['nodenext', 'preserve'])
    expect(run(`node "${ROOT}/node_modules/typescript/bin/tsc" --module ${module} || true`)).toBe('');

  const lib = { entry: 'example-2.js', formats: ['es' as const], fileName: 'bundle' };
  await build({ configFile: false, root: project, publicDir: false, logLevel: 'error', build: { outDir: 'out', target: 'es2024', lib } });
  expect(textsIn(join(project, 'out'), '.js').join()).not.toMatch(/["']node:|browser-external/);
  expect(run('node out/bundle.js')).toBe(expected(examples[2] ?? ''));
});

test('the package has no dependencies, and its notices name exactly the bundled packages', () => {
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['flotilla']);
  const unique = (names: Iterable<RegExpMatchArray>) => [...new Set([...names].map(([, name]) => name))].sort();
  const noticed = (folder: string) =>
    unique(readFileSync(installed(folder, 'THIRD-PARTY.txt'), 'utf8').matchAll(/^(\S+) \d+\.\d+\.\S+ \(/gm));
  const packages = (text: string) => unique(text.matchAll(/node_modules\/((?:@[^/]+\/)?[^/]+)\//g));
  // Source maps, which stay in the checkout, record independently where the bundled code came from. Workers have theirs too.
  for (const folder of ['dist', 'lib']) {
    const sources = textsIn(join(ROOT, folder), '.map').flatMap((map) => JSON.parse(map).sources);
    // Fonts have no source maps.
    const fonts = folder === 'dist' ? ['inter', 'jetbrains-mono'].map((name) => `node_modules/@fontsource-variable/${name}/`) : [];
    expect(noticed(folder)).toEqual(packages([...sources, ...fonts].join('\n')));
  }
  expect(noticed('lib')).toContain('sirv');
});
