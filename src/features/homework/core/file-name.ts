/** The names of downloaded files, without characters that some system forbids. */

const MAX_STEM = 80;

function stemOf(parts: readonly string[]): string {
  const words = parts.join(' ').match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join('-').slice(0, MAX_STEM);
}

export function fileName(parts: readonly string[], extension: string): string {
  return `${stemOf(parts)}.${extension}`;
}

export function resultFileName(student: string, title: string): string {
  return fileName([student, 'result', title], 'json');
}
