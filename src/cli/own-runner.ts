/**
 * Runs the checker on a worker thread. The checker is synchronous, so the main thread does what needs waiting: it talks to the child
 * process of `--exec`, and it ends a sandbox that is stuck in a built-in function.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { MessageChannel, type MessagePort, parentPort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { problemLine } from '#features/own-raft/core/adapter/output.ts';
import { type Connection, connectedProgram } from '#features/own-raft/core/adapter/program-node.ts';
import { type CheckOptions, type CheckProgress, type CheckReport, check } from '#features/own-raft/core/check/check.ts';
import type { SourceProblem } from '#features/own-raft/sandbox/sandbox.ts';
import type { Installation } from './main.ts';
import { ChildProgram } from './own-child.ts';
import { shareOfThread } from './threads.ts';

/** How many seconds one call may take. */
export const CALL_SECONDS = 5;

export type ProgramSource = { readonly source: string } | { readonly exec: string };

export type Outcome =
  | { readonly report: CheckReport }
  | { readonly problem: SourceProblem }
  /** The child process ended before its first answer. */
  | { readonly exited: string };

interface Order {
  readonly options: CheckOptions;
  /** Undefined for a child process, which is reached through `port`. */
  readonly source: string | undefined;
  readonly root: string;
  readonly port: MessagePort;
  /** For a child process: 1 once an answer is in the port. For the sandbox: the number of the running call, or 0. */
  readonly signal: Int32Array;
  /** The call of the sandbox that did not end on an earlier thread. It fails at once. */
  readonly stuckCall: number;
}

export async function runCheck(
  program: ProgramSource,
  options: CheckOptions,
  installation: Installation,
  onProgress: (progress: CheckProgress) => void,
): Promise<Outcome> {
  const child = 'exec' in program ? new ChildProgram(program.exec, CALL_SECONDS) : undefined;
  const source = 'source' in program ? program.source : undefined;
  try {
    let outcome: Outcome | number = 0;
    // The run is deterministic, so a new thread reaches the same call, and can then report it with a link.
    while (typeof outcome === 'number') outcome = await onThread({ options, source, stuckCall: outcome }, child, installation, onProgress);
    return child?.earlyExit === undefined ? outcome : { exited: child.earlyExit };
  } finally {
    child?.close();
  }
}

/** Resolves to the outcome, or to the number of a call of the sandbox that did not end. */
async function onThread(
  work: Pick<Order, 'options' | 'source' | 'stuckCall'>,
  child: ChildProgram | undefined,
  { entry, root }: Installation,
  onProgress: (progress: CheckProgress) => void,
): Promise<Outcome | number> {
  const { port1, port2 } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  const order: Order = { ...work, root, port: port2, signal };
  const worker = new Worker(fileURLToPath(entry), { workerData: { command: 'own', order }, transferList: [port2] });
  port1.on('message', async (line: string) => {
    port1.postMessage(await child?.answer(line));
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  });
  let watchdog: NodeJS.Timeout | undefined;
  try {
    return await new Promise((resolve, reject) => {
      worker.on('error', reject);
      worker.on('message', (message: Outcome | { readonly progress: CheckProgress }) =>
        'progress' in message ? onProgress(message.progress) : resolve(message),
      );
      if (child !== undefined) return;
      let [call, seconds] = [0, 0];
      watchdog = setInterval(() => {
        const running = Atomics.load(signal, 0);
        [call, seconds] = [running, running !== 0 && running === call ? seconds + 1 : 0];
        if (seconds >= CALL_SECONDS) resolve(call);
      }, 1_000);
    });
  } finally {
    clearInterval(watchdog);
    port1.close();
    await worker.terminate();
  }
}

/** The body of the worker thread. */
export async function checkOnThread(): Promise<void> {
  const order = shareOfThread<Order>()?.order as Order;
  const answer = order.source === undefined ? childConnection(order) : await sandboxConnection(order.source, order);
  if (typeof answer !== 'function') return parentPort?.postMessage({ problem: answer });
  const checking = check(
    connectedProgram(() => answer),
    order.options,
  );
  let step = checking.next();
  for (; !step.done; step = checking.next()) parentPort?.postMessage({ progress: step.value });
  parentPort?.postMessage({ report: step.value });
}

function childConnection({ port, signal }: Order): Connection {
  return (line) => {
    Atomics.store(signal, 0, 0);
    port.postMessage(line);
    // A late notification for the previous answer can wake this thread too.
    while (Atomics.load(signal, 0) === 0) Atomics.wait(signal, 0, 0);
    return receiveMessageOnPort(port)?.message;
  };
}

async function sandboxConnection(source: string, { root, signal, stuckCall }: Order): Promise<Connection | SourceProblem> {
  const { openSandbox } = await import('#features/own-raft/sandbox/sandbox.ts');
  const sandbox = await openSandbox(source, new Uint8Array(readFileSync(quickJsPath(root))).buffer);
  if (sandbox.problem !== undefined) return sandbox.problem;
  let calls = 0;
  return (line) => {
    calls += 1;
    if (stuckCall > 0 && calls >= stuckCall) return problemLine('time');
    Atomics.store(signal, 0, calls);
    const output = sandbox.answer(line);
    Atomics.store(signal, 0, 0);
    return output;
  };
}

/** The package ships QuickJS once, with the page. A checkout has it among its dependencies. */
function quickJsPath(root: string): string {
  if (existsSync(join(root, 'src'))) return createRequire(join(root, 'package.json')).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  const assets = join(root, 'dist/assets');
  return join(assets, readdirSync(assets).find((name) => /^emscripten-module.*\.wasm$/.test(name)) ?? 'emscripten-module.wasm');
}
