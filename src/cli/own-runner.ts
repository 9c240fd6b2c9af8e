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
import { type CheckOptions, type CheckProgress, type CheckReport, check, runsOf } from '#features/own-raft/core/check/check.ts';
import { STAGES } from '#features/own-raft/core/check/stages.ts';
import type { SourceProblem } from '#features/own-raft/sandbox/sandbox.ts';
import type { Installation } from './main.ts';
import { ChildProgram } from './own-child.ts';
import { SharedRuns } from './own-runs.ts';
import { shareOfThread } from './threads.ts';

/** How many seconds one call may take. */
const CALL_SECONDS = 5;

/** Fewer runs take less time than starting the helpers. */
const FEWEST_SHARED_RUNS = 30;

export type ProgramSource = { readonly source: string } | { readonly exec: string };

type Outcome =
  | { readonly report: CheckReport }
  | { readonly problem: SourceProblem }
  /** The child process ended before its first answer. `errors`: the start of its standard error, such as a compiler's message. */
  | { readonly exited: string; readonly errors: string };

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
  /** The memory of `SharedRuns`, if there are helpers. */
  readonly table: Int32Array | undefined;
  readonly isHelper: boolean;
}

type Work = Omit<Order, 'root' | 'port' | 'signal'>;

/** With more than one of `threads`, that many helpers make runs ahead of the check, which then mostly waits for them. */
export async function runCheck(
  program: ProgramSource,
  options: CheckOptions,
  threads: number,
  installation: Installation,
  onProgress: (progress: CheckProgress) => void,
): Promise<Outcome> {
  const source = 'source' in program ? program.source : undefined;
  const newChild = (showsErrors: boolean) => ('exec' in program ? new ChildProgram(program.exec, CALL_SECONDS, showsErrors) : undefined);
  const runs = (options.stages ?? STAGES).reduce((sum, stage) => sum + runsOf(options, stage), 0);
  const table = threads > 1 && runs >= FEWEST_SHARED_RUNS ? SharedRuns.newTable(options) : undefined;
  const work: Work = { options, source, stuckCall: 0, table, isHelper: false };
  const helpers: CheckThread[] = [];
  const onFirstProgress = (progress: CheckProgress): void => {
    // A program that fails its first run needs no helpers.
    const isUnderWay = progress.steps === undefined && (progress.runs > 1 || progress.stages.length > 0);
    while (table !== undefined && isUnderWay && helpers.length < threads)
      helpers.push(new CheckThread({ ...work, isHelper: true }, newChild(false), installation));
    onProgress(progress);
  };
  let outcome: Outcome | number;
  try {
    outcome = await new CheckThread(work, newChild(true), installation).outcome(onFirstProgress);
  } finally {
    await Promise.all(helpers.map((helper) => helper.end()));
  }
  // Alone, a new thread reaches the same call, and can then report it with a link. With helpers, it had made other calls before.
  for (let isRepeatable = helpers.length === 0; typeof outcome === 'number'; isRepeatable = true) {
    const alone: Work = { ...work, table: undefined, stuckCall: isRepeatable ? outcome : 0 };
    outcome = await new CheckThread(alone, undefined, installation).outcome(onProgress);
  }
  return outcome;
}

/** A worker thread, with its own sandbox or child process. */
class CheckThread {
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #signal = new Int32Array(new SharedArrayBuffer(4));
  readonly #child: ChildProgram | undefined;

  constructor(work: Work, child: ChildProgram | undefined, { entry, root }: Installation) {
    const { port1, port2 } = new MessageChannel();
    const order: Order = { ...work, root, port: port2, signal: this.#signal };
    this.#child = child;
    this.#port = port1;
    this.#worker = new Worker(fileURLToPath(entry), { workerData: { command: 'own', order }, transferList: [port2] });
    // The check makes the runs of a helper that has failed.
    if (work.isHelper) this.#worker.on('error', () => undefined);
    port1.on('message', async (line: string) => {
      port1.postMessage(await child?.answer(line));
      Atomics.store(this.#signal, 0, 1);
      Atomics.notify(this.#signal, 0);
    });
  }

  /** Resolves to the outcome, or to the number of a call of the sandbox that did not end. The thread has then ended. */
  async outcome(onProgress: (progress: CheckProgress) => void): Promise<Outcome | number> {
    let watchdog: NodeJS.Timeout | undefined;
    try {
      const outcome = await new Promise<Outcome | number>((resolve, reject) => {
        this.#worker.on('error', reject);
        this.#worker.on('message', (message: Outcome | { readonly progress: CheckProgress }) =>
          'progress' in message ? onProgress(message.progress) : resolve(message),
        );
        if (this.#child !== undefined) return;
        let [call, seconds] = [0, 0];
        watchdog = setInterval(() => {
          const running = Atomics.load(this.#signal, 0);
          [call, seconds] = [running, running !== 0 && running === call ? seconds + 1 : 0];
          if (seconds >= CALL_SECONDS) resolve(call);
        }, 1_000);
      });
      const exited = this.#child?.earlyExit;
      return exited === undefined ? outcome : { exited, errors: this.#child?.errors ?? '' };
    } finally {
      clearInterval(watchdog);
      await this.end();
    }
  }

  async end(): Promise<void> {
    this.#port.close();
    this.#child?.close();
    await this.#worker.terminate();
  }
}

/** The body of the worker thread. */
export async function checkOnThread(): Promise<void> {
  const order = shareOfThread<Order>()?.order as Order;
  const answer = order.source === undefined ? childConnection(order) : await sandboxConnection(order.source, order);
  if (typeof answer !== 'function') return parentPort?.postMessage({ problem: answer });
  const program = connectedProgram(() => answer);
  const shared = order.table && new SharedRuns(order.table, order.options);
  if (order.isHelper) return shared?.help(program);
  const checking = check(program, order.options, shared);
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
