/** Runs the project's own test programs natively. */
import { transform } from 'sucrase';
import type { Program } from '#node';
import type { RaftClass } from './core/adapter/host.ts';
import { nativeProgram } from './core/adapter/program-node.ts';
import REFERENCE from './programs/reference.txt?raw';

export { REFERENCE };

/** Evaluates `source` in this process, without a sandbox. */
export function native(source: string): Program {
  const exports: { default?: RaftClass } = {};
  new Function('exports', transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code)(exports);
  return nativeProgram(() => exports.default as RaftClass);
}

/** Replaces each `[old, new]` pair. Throws unless the old text occurs exactly once. */
export function edited(source: string, ...edits: readonly (readonly [string, string])[]): string {
  return edits.reduce((text, [old, replacement]) => {
    if (text.split(old).length !== 2) throw new Error(`The program must contain this text exactly once: ${old}`);
    return text.replace(old, () => replacement);
  }, source);
}
