/** Short lessons in which a usual mistake violates a safety property. Each has the recording of a program with that mistake. */
import { TEXTS } from './texts.ts';

export function harmSource(id: string): string | undefined {
  return TEXTS[`./harm/${id}.raft`];
}
