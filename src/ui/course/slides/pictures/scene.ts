/** Finds the run and the scene that a picture shows. */
import { type CourseRun, encodeLink, harmSource, type LessonStep, PRESETS } from '#scenario';
import { unitRunSource } from '../../lesson/unit/files.ts';
import type { RunPictureSpec } from '../../lesson/unit/pictures.ts';
import { slideLayoutOf } from '../slide-layout.ts';
import type { Still } from '../still-stage.tsx';

type SceneSpec = Pick<RunPictureSpec, 'run' | 'scene' | 'points' | 'compared'>;

const RUNS = import.meta.glob<string>('./runs/*.raft', { query: '?raw', import: 'default', eager: true });

export function pictureSource({ run }: SceneSpec): string {
  return RUNS[`./runs/${run}.raft`] ?? unitRunSource(run) ?? harmSource(run) ?? PRESETS.find(({ id }) => id === run)?.text ?? '';
}

/** The scene is found in the file, because the run's steps are translated. */
export function pictureStep({ file, steps }: CourseRun, { run, scene, points }: SceneSpec): LessonStep {
  if (scene === undefined) return steps[0] as LessonStep;
  const names = file.steps.flatMap(({ action }) => (action.type === 'beat' ? action.name : []));
  const found = steps[names.indexOf(scene)];
  if (found === undefined) throw new Error(`The run "${run}" has no scene "${scene}".`);
  const { question: _question, ...step } = found;
  return { ...step, ...(points && { points }) };
}

export function pictureStill(run: CourseRun, spec: RunPictureSpec): Still {
  const step = pictureStep(run, spec);
  const { scenario, steps } = run;
  const comparison = { versus: spec.compared?.versus, secondPoints: spec.points };
  return { scenario, ...comparison, frame: step.frame, step, scenes: steps, hidden: spec.hide, layout: slideLayoutOf(steps, step) };
}

/** The fragment that opens the run at the picture's step. A preset gets its short link, which also has its scenes. */
export function pictureFragment(run: CourseRun, spec: SceneSpec): Promise<string> {
  const { frame, view = run.file.view } = pictureStep(run, spec);
  const isPreset = PRESETS.some(({ text }) => text === run.of.source);
  const scenario = isPreset ? { ...run.scenario, name: spec.run } : run.scenario;
  const content = { scenario, step: frame, versus: spec.compared?.versus, view: isPreset ? undefined : view };
  return encodeLink(content, () => (isPreset ? scenario : undefined));
}
