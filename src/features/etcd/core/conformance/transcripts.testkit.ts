/** Recorded transcripts of the etcd server, for the conformance tests. */
import { type RecordingSet, recordingFolder, transcriptsIn } from '#recordings';
import { IS_WHOLE } from '#testkit/sample';
import { stepsOf } from './steps.ts';

/** Returns the name and text of each transcript of a set. */
export function textsOf(set: RecordingSet): readonly (readonly [string, string])[] {
  return transcriptsIn(recordingFolder(set)).map(({ name, text }) => [name, text]);
}

/** Filling a store takes seconds, so only the whole suite plays such a transcript a second time, with a changed byte. */
export function isPlayedChanged(text: string): boolean {
  return IS_WHOLE || !text.includes('--quota-backend-bytes');
}

/** The text with one byte changed in what one of its steps answers: another step for each `seed`. `step`: its place. */
export function withChangedByte(text: string, seed: number): { readonly changed: string; readonly step: number } {
  const steps = stepsOf(text);
  const answered = steps.flatMap(({ expected }, at) => (expected.some((line) => !line.startsWith('2> panic')) ? [at] : []));
  const step = answered[(seed * 7) % answered.length] ?? 0;
  const lines = text.split('\n');
  const at = lines.indexOf('----', (steps[step]?.line ?? 0) - 1) + 1;
  const line = lines[at] ?? '';
  return { changed: lines.with(at, String.fromCharCode(line.charCodeAt(0) ^ 1) + line.slice(1)).join('\n'), step };
}
