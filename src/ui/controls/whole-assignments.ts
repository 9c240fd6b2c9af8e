/** Keeps each assignment, such as "x = 7", on one line. */
export function withWholeAssignments(text: string = ''): string {
  return text.replaceAll(' = ', '\u00a0=\u00a0');
}
