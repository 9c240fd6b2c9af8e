/** Plays a built-in run once, for drawings that need its frames but no stage. */
import { useEffect, useState } from 'react';
import { type CourseRun, loadLessonOptions, playLesson } from '#scenario';
import type { Frame } from '#sim';
import { features } from '../../../installed-features.ts';
import { inPieces } from '../../../state/in-pieces.ts';
import { pictureSource, pictureStep } from './scene.ts';

const pending = new Map<string, Promise<CourseRun>>();
const played = new Map<string, CourseRun>();

async function play(id: string): Promise<CourseRun> {
  const source = pictureSource({ run: id });
  const options = await loadLessonOptions(source, features().loadProgram);
  const result = await inPieces(playLesson(source, 'en', options), () => {}, new AbortController().signal);
  if (!result?.ok) throw new Error(`The run "${id}" cannot be played.`);
  played.set(id, result.run);
  return result.run;
}

function prepare(id: string): Promise<unknown> {
  const run = pending.get(id) ?? play(id);
  pending.set(id, run);
  return run.catch(() => pending.delete(id));
}

/** Undefined until the run has been played. After a failure, the next caller tries again. */
export function usePlayedRun(id: string): CourseRun | 'failed' | undefined {
  const [settled, setSettled] = useState<string>();
  useEffect(() => {
    void prepare(id).then(() => setSettled(id));
  }, [id]);
  return played.get(id) ?? (settled === id ? 'failed' : undefined);
}

export function sceneFrame(run: CourseRun, scene: string): Frame {
  return run.frames[pictureStep(run, { run: run.file.name, scene }).frame] as Frame;
}
