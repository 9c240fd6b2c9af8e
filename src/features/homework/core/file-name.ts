/** The names of downloaded files, without characters that some system forbids. */

const MAX_STEM = 80;

function stemOf(parts: readonly string[]): string {
  const words = parts.join(' ').match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join('-').slice(0, MAX_STEM);
}

export function fileName(parts: readonly string[], extension: string): string {
  return `${stemOf(parts)}.${extension}`;
}

const resultStem = (student: string, title: string): string => stemOf([student, 'result', title]);

export function resultFileName(student: string, title: string): string {
  return `${resultStem(student, title)}.json`;
}

/** Removes what `resultFileName` wrote. The assignment may have had another title then. */
export function withoutResultName(text: string, student: string, title: string): string {
  // A stem has only letters, digits and hyphens, so it needs no escaping.
  const stems = `${resultStem(student, title)}|${resultStem(student, '')}`.replaceAll('-', '[-_ ]');
  return text.replace(new RegExp(`(?<![a-z0-9])(?:${stems})`, 'gi'), ' ');
}
