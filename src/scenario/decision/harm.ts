/** Short lessons in which a usual mistake violates a safety property. Each has the recording of a program with that mistake. */
const FILES: Readonly<Record<string, string>> = import.meta.glob('./harm/*.raft', { query: '?raw', import: 'default', eager: true });

export function harmSource(id: string): string | undefined {
  return FILES[`./harm/${id}.raft`];
}
