/** The name of a changed rule, and the lines in which its program differs from the paper's. */
import { hasSnapshots, PAPER_SOURCE, SNAPSHOT_SOURCE } from './source.ts';

/** The name is the source's last line, so that drafts and links hold it and no line number moves. */
const NAME_LINE = /\n\/\/ Change: (.*)\s*$/;
export const NAME_LENGTH = 60;

export function nameOfChange(source: string): string {
  return NAME_LINE.exec(source)?.[1]?.slice(0, NAME_LENGTH) ?? '';
}

export function withoutName(source: string): string {
  return source.replace(NAME_LINE, '');
}

export function withName(source: string, name: string): string {
  return name === '' ? withoutName(source) : `${withoutName(source)}\n// Change: ${name.replace(/[\p{Cc}\u2028\u2029]/gu, ' ')}`;
}

interface DiffLine {
  readonly sign: '-' | '+';
  /** In the paper's program for `-`, in the changed one for `+`. */
  readonly line: number;
  readonly text: string;
}

/** The lines outside a longest common subsequence. Indentation and blank lines do not count. */
export function diffOfChange(source: string): readonly DiffLine[] {
  const linesOf = (whole: string) =>
    whole.split('\n').flatMap((text, at) => (text.trim() === '' ? [] : [{ line: at + 1, text: text.trim() }]));
  const [old, changed] = [linesOf(hasSnapshots(source) ? SNAPSHOT_SOURCE : PAPER_SOURCE), linesOf(withoutName(source))];
  const width = changed.length + 1;
  const lengths = new Uint16Array((old.length + 1) * width);
  const commonFrom = (i: number, j: number): number => lengths[i * width + j] ?? 0;
  for (let i = old.length - 1; i >= 0; i--) {
    for (let j = changed.length - 1; j >= 0; j--)
      lengths[i * width + j] =
        old[i]?.text === changed[j]?.text ? 1 + commonFrom(i + 1, j + 1) : Math.max(commonFrom(i + 1, j), commonFrom(i, j + 1));
  }
  const diff: DiffLine[] = [];
  for (let [i, j] = [0, 0]; i < old.length || j < changed.length;) {
    const [removed, added] = [old[i], changed[j]];
    if (removed?.text === added?.text) [i, j] = [i + 1, j + 1];
    else if (removed !== undefined && commonFrom(i + 1, j) === commonFrom(i, j)) {
      diff.push({ sign: '-', ...removed });
      i += 1;
    } else if (added !== undefined) {
      diff.push({ sign: '+', ...added });
      j += 1;
    }
  }
  return diff;
}
