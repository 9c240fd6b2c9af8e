/**
 * Runs a user's JavaScript or TypeScript in QuickJS. The program gets no function of the host, so it can reach no network, storage or
 * clock; lines of text are all that goes in and out.
 *
 * Time is limited by counting QuickJS's interrupt polls, which is deterministic. Built-in functions hardly poll, so the caller must also
 * run the sandbox in a worker and end it by the clock.
 */
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant, type QuickJSContext, type QuickJSHandle } from 'quickjs-emscripten-core';
import { transform } from 'sucrase';
import HOST_SOURCE from '../core/adapter/host.ts?raw';
import { problemLine } from '../core/adapter/output.ts';
import type { Connection } from '../core/adapter/program-node.ts';

/** QuickJS polls once in 10,000 jumps and calls. A correct handler needs a few polls at most. */
const POLL_LIMIT = 1_000;
/** Pages of 64 kB: 16 MB at first and 128 MB at most. QuickJS's own memory limit does not hold, but this one does. */
const MEMORY = { initial: 256, maximum: 2_048 };
const STACK_BYTES = 128 * 1_024;
const FILE_NAME = 'program.js';

/** The source cannot be compiled. */
export interface SourceProblem {
  readonly text: string;
  readonly line: number | undefined;
}

type OpenedSandbox = { readonly answer: Connection; readonly problem?: undefined } | { readonly problem: SourceProblem };

/**
 * Runs inside the sandbox, and returns the function that answers a line. The program's module is evaluated again at each start, and the
 * global object is frozen, so that no variable survives a crash or is shared between nodes.
 */
const GUEST = `(function (hostModule, programModule) {
  'use strict';
  const forbidden = (message) => function () { throw new Error(message); };
  const noClock = forbidden('there is no clock; use env.setTimer');
  Object.defineProperty(globalThis, 'Date', { get: noClock });
  Object.assign(globalThis, { setTimeout: noClock, setInterval: noClock });
  Math.random = forbidden('there is no Math.random; give env.setTimer a range');
  globalThis.structuredClone = function clone(value) {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((each) => clone(each));
    if (value instanceof Set) return new Set(clone([...value]));
    if (value instanceof Map) return new Map(clone([...value]));
    return Object.fromEntries(clone(Object.entries(value)));
  };
  Object.freeze(globalThis);
  const listed = (_key, value) => (value instanceof Set || value instanceof Map ? { [value.constructor.name]: [...value] } : value);
  const show = (value) => {
    if (value instanceof Set || value instanceof Map) return value.constructor.name + ' ' + JSON.stringify([...value], listed);
    return typeof value === 'object' && !(value instanceof Error) ? JSON.stringify(value, listed) : String(value);
  };
  const require = forbidden('a program cannot import anything');
  const lineOf = (error) => Number(/${FILE_NAME}:(\\d+)/.exec(error.stack)?.[1]) || undefined;
  const library = {};
  hostModule(library);
  const hosts = new Map();
  function Program(env, saved) {
    const log = (...values) => env.print(values.map(show).join(' '));
    const assert = (holds, ...values) => void (holds || log('Assertion failed:', ...values));
    const exports = {};
    programModule(exports, require, { log, info: log, warn: log, error: log, debug: log, assert });
    if (typeof exports.default !== 'function') throw new TypeError('the file must export its class: export default class Raft { … }');
    return new exports.default(env, saved);
  }
  return (line) => {
    const node = line.slice(0, line.indexOf(','));
    if (!hosts.has(node)) hosts.set(node, new library.Host(Program, lineOf));
    return hosts.get(node).answer(line);
  };
})`;

/** `wasmBinary`: QuickJS itself. A browser may leave it out, and then fetches it. */
export async function openSandbox(source: string, wasmBinary?: ArrayBuffer): Promise<OpenedSandbox> {
  let code: string;
  try {
    code = moduleFunction(source);
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    return { problem: { text: `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '')}`, line: loc?.line } };
  }
  const options = { wasmMemory: new WebAssembly.Memory(MEMORY), ...(wasmBinary && { wasmBinary }) };
  const quickJs = await newQuickJSWASMModuleFromVariant(newVariant(variant, options));
  let polls = 0;
  const runtime = quickJs.newRuntime({ maxStackSizeBytes: STACK_BYTES, interruptHandler: () => ++polls > POLL_LIMIT });
  const context = runtime.newContext();
  const program = context.evalCode(code, FILE_NAME);
  if (program.error !== undefined) {
    const { name, message, lineNumber } = context.dump(program.error);
    return { problem: { text: `${name}: ${message}`, line: lineNumber } };
  }
  const host = context.evalCode(moduleFunction(HOST_SOURCE), 'host.js').unwrap();
  const guest = context.callFunction(context.evalCode(GUEST, 'guest.js').unwrap(), context.undefined, host, program.value).unwrap();
  return {
    answer: (line) => {
      polls = 0;
      const { output, stack = '' } = callGuest(context, guest, line, () => polls > POLL_LIMIT);
      if (output !== undefined) return output;
      return polls > POLL_LIMIT
        ? problemLine('time', '', Number(new RegExp(`${FILE_NAME}:(\\d+)`).exec(stack)?.[1]) || undefined)
        : problemLine('memory');
    },
  };
}

/** Strips the types and wraps the module in a function. Line numbers stay the same. */
function moduleFunction(source: string): string {
  const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
  return `(function (exports, require, console) { 'use strict'; ${code.replace(/^#!.*/, '')}\n})`;
}

/** There is no output if the call was interrupted or ran out of memory. An interrupted call has a stack. */
function callGuest(
  context: QuickJSContext,
  guest: QuickJSHandle,
  line: string,
  isInterrupted: () => boolean,
): { output?: string; stack?: string } {
  try {
    const result = context.newString(line).consume((argument) => context.callFunction(guest, context.undefined, argument));
    const output = result.error === undefined ? context.getString(result.value) : '';
    const stack =
      result.error !== undefined && isInterrupted()
        ? context.getProp(result.error, 'stack').consume((text) => context.getString(text))
        : '';
    result.dispose();
    // QuickJS throws null when it cannot even allocate the error.
    return output === '' || /^\{"error":"(InternalError: out of memory|null)"/.test(output) ? { stack } : { output };
  } catch {
    // The WebAssembly module aborts if an allocation of its own fails.
    return {};
  }
}
