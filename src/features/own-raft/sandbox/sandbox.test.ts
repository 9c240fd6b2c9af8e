import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import type { Program } from '#node';
import { LocalRun } from '#sim';
import { connectedProgram } from '../core/adapter/program-node.ts';
import { check, finish, OWN_CLUSTER } from '../core/check/check.ts';
import { stageRun } from '../core/check/stages.ts';
import { edited, native, REFERENCE } from '../programs.testkit.ts';
import { SKELETONS } from '../skeletons.ts';
import { summarizeCall } from '../view/call-summary.ts';
import { openSandbox } from './sandbox.ts';

const WASM = new Uint8Array(readFileSync(createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm'))).buffer;

async function sandboxed(source: string): Promise<Program> {
  const sandbox = await openSandbox(source, WASM);
  if (sandbox.problem !== undefined) throw new Error(sandbox.problem.text);
  return connectedProgram(() => sandbox.answer);
}

/** Returns the first call of the reference program with a statement added to its constructor, in line 10. */
async function startWith(statement: string) {
  const program = await sandboxed(edited(REFERENCE, ['this.lastApplied = 0;', statement]));
  return new LocalRun(OWN_CLUSTER, 1, { program }).step()?.handled?.[0];
}

test('gives the same frames as native code', async () => {
  const hashes = (program: Program) =>
    [3, 4, 5].map((run) => stageRun({ program, cluster: OWN_CLUSTER, hasReferee: true }, 5, 1, run).trial.head.hash);
  expect(hashes(await sandboxed(REFERENCE))).toEqual(hashes(native(REFERENCE)));
});

test('the TypeScript skeleton fails stage 1 for want of a timer', async () => {
  expect(finish(check(await sandboxed(SKELETONS[0]?.text ?? ''))).failure?.verdict).toMatchObject({ stage: 1, rule: 'election-timer' });
});

test.each([
  ['for (;;) {}', { kind: 'time', line: expect.any(Number) }],
  ['for (const peer in env.peers) env.requestVote(peer, {});', { line: 10, text: expect.stringContaining('env.requestVote: to must be') }],
  ['for (;;) try { for (;;) {} } catch {}', { kind: 'time' }],
  ['const kept = []; for (;;) kept.push(new Uint8Array(1e6));', { kind: 'memory' }],
  ['const down = () => 1 + down(); down();', { kind: 'exception', text: 'InternalError: stack overflow', line: 10 }],
  ['saved.nothing.term;', { kind: 'exception', line: 10 }],
  ['Date.now();', { kind: 'exception', text: 'Error: there is no clock; use env.setTimer', line: 10 }],
  ['Math.random();', { kind: 'exception', text: expect.stringContaining('give env.setTimer a range') }],
  ['globalThis.kept = 1;', { kind: 'exception', line: 10 }],
  ['saved.log[0].term = 1;', { kind: 'exception', line: 10 }],
])('%s stops the node and names the cause', async (statement, problem) => {
  expect((await startWith(statement))?.problem).toMatchObject(problem);
});

test('offers no network or storage, and turns console.log into print', async () => {
  const call = await startWith('console.log(typeof fetch, typeof process, typeof indexedDB, typeof postMessage, typeof std, { a: 1 });');
  expect(call).toMatchObject({ effects: [{ type: 'print', text: `${'undefined '.repeat(5)}{"a":1}` }, { type: 'setTimer' }] });
});

test('prints sets, maps and failed assertions, and keeps the prints of a call that throws', async () => {
  const call = await startWith(
    "console.log(structuredClone(new Set([1])), { to: new Map([[2, 3]]) }); console.assert(true, 'a'); console.assert(false, 'b'); saved.nothing.term;",
  );
  expect(call?.problem).toMatchObject({ kind: 'exception', line: 10 });
  expect(call && summarizeCall(call).printed).toEqual(['Set [1] {"to":{"Map":[[2,3]]}}', 'Assertion failed: b']);
});

test('creates top-level variables anew at each start', async () => {
  const program = await sandboxed(`let starts = 0; ${edited(REFERENCE, ['this.lastApplied = 0;', 'env.print(++starts);'])}`);
  const run = new LocalRun(OWN_CLUSTER, 1, { program });
  run.runTo(3);
  run.act({ type: 'crash', node: 1 });
  expect(run.act({ type: 'restart', node: 1 }).handled).toMatchObject([{ effects: [{ text: '1' }, {}] }]);
});

test.each([
  ["import fs from 'node:fs'; export default fs;", 'a program cannot import anything'],
  ['class Raft {}', 'export default class Raft'],
])('%s is refused by name', async (source, text) => {
  const call = new LocalRun(OWN_CLUSTER, 1, { program: await sandboxed(source) }).step()?.handled?.[0];
  expect(call?.problem).toMatchObject({ text: expect.stringContaining(text) });
});

test.each(['\n\nconst x = ;', '\nlet x;\nlet x;'])('a syntax error has its line: %j', async (source) => {
  expect((await openSandbox(source, WASM)).problem).toMatchObject({ text: expect.stringContaining('SyntaxError'), line: 3 });
});
