/**
 * Steps that differ between variants. A file that has any is read once for each variant, so every value is checked where it is used.
 *
 *   only "slow leader": flush-latency leader $sync
 *   after 0ms to $heartbeat: crash leader
 */
import type { Variant } from './experiment-block.ts';
import { unquoted, writeTime } from './line.ts';
import { meantBy } from './meant.ts';
import { type FileProblem, FileTrouble } from './problem.ts';
import type { ReadScenarioFile, ScenarioFile } from './read.ts';
import type { Line } from './source-line.ts';

/** Returns a step as one variant takes it, or undefined if the variant skips it. */
export type StepRewriter = (line: Line) => Line | undefined;

const QUOTED = /"(?:[^"\\]|\\.)*"/g;
export const ONLY_PREFIX = /^only\s+(?:"(?:[^"\\]|\\.)*"[\s,、]*)+:\s*/;
const QUOTED_OR_PARAMETER = /"(?:[^"\\]|\\.)*"|\$\w+/g;
const HEARTBEAT_WAIT = /^(?:at|after|past)\s[^:]*\$heartbeat\b/;

/** Recognises a `measure` step by its text, because a step with a parameter can be read only once a variant is chosen. */
export function isMeasureStep(text: string): boolean {
  return /(?:^|:\s*)measure\s+\w+\s*=/.test(text.replace(QUOTED, ''));
}

/** `common` is the file as read without rewriting. It is the result if no step depends on the variant. */
export function withVariantSteps(
  common: ReadScenarioFile,
  variants: readonly Variant[],
  stepLines: readonly Line[],
  readWith: (rewrite: StepRewriter) => ReadScenarioFile,
): ReadScenarioFile {
  const declared = new Set(variants.flatMap(({ parameters }) => [...parameters.keys()]));
  if (declared.size === 0 && !stepLines.some(({ text }) => /^only\b/.test(text) || HEARTBEAT_WAIT.test(text))) return common;
  const outsideSteps = common.ok ? [] : common.problems.filter(({ line }) => stepLines.every(({ number }) => number !== line));
  if (outsideSteps.length > 0) return { ok: false, problems: outsideSteps };
  const labels = variants.map(({ label }) => label);
  const files: ScenarioFile[] = [];
  for (const variant of variants) {
    const used = new Set<string>();
    const read = readWith((line) => {
      const own = stepOf(line, variant.label, labels);
      return own && withValues(own, variant, declared, used);
    });
    const problems = read.ok ? unusedParameters(variant, used) : read.problems;
    if (!read.ok || problems.length > 0) return { ok: false, problems };
    files.push(read.file);
  }
  const [file] = files;
  if (file?.experiment === undefined) return file === undefined ? common : { ok: true, file };
  const withSteps = variants.map((variant, index) => ({ ...variant, steps: (files[index] ?? file).steps }));
  return { ok: true, file: { ...file, experiment: { ...file.experiment, variants: withSteps } } };
}

/** Removes the prefix `only "LABEL", …:`. Returns undefined if it does not name `label`. */
function stepOf(line: Line, label: string, labels: readonly string[]): Line | undefined {
  if (!/^only\b/.test(line.text)) return line;
  const [prefix] = ONLY_PREFIX.exec(line.text) ?? [];
  if (prefix === undefined) throw new FileTrouble('expected', line.at, 'only "…": …');
  const named = [...prefix.matchAll(QUOTED)].map(({ 0: quoted, index }) => {
    const name = unquoted(quoted, line.at + index).trim();
    if (!labels.includes(name)) throw new FileTrouble('unknown-variant', line.at + index, name, { meant: meantBy(name, labels) });
    return name;
  });
  const text = line.text.slice(prefix.length);
  if (isMeasureStep(text)) throw new FileTrouble('measure-in-variant', line.at);
  return named.includes(label) ? { ...line, text, at: line.at + prefix.length } : undefined;
}

/** Replaces parameters outside quotes, and adds their names to `used`. A `$` word that no variant sets stays, because it may be a key. */
function withValues(line: Line, { label, cluster, parameters }: Variant, declared: ReadonlySet<string>, used: Set<string>): Line {
  const text = line.text.replace(QUOTED_OR_PARAMETER, (name, index: number) => {
    used.add(name);
    const value = parameters.get(name)?.value;
    if (value !== undefined) return value;
    if (declared.has(name)) throw new FileTrouble('unset-parameter', line.at + index, label);
    return name === '$heartbeat' && HEARTBEAT_WAIT.test(line.text) ? writeTime(cluster.tick * cluster.heartbeatTick) : name;
  });
  return { ...line, text };
}

function unusedParameters({ parameters }: Variant, used: ReadonlySet<string>): readonly FileProblem[] {
  return [...parameters]
    .filter(([name]) => !used.has(name))
    .map(([found, { number, at }]) => ({ line: number, column: at, code: 'unused-parameter', found }));
}
