/** Finds the run and the scene that a picture shows. */
import { type CourseRun, encodeLink, harmSource, type LessonStep, PRESETS, ruleAddress, ruleById, ruleSource } from '#scenario';
import { unitRunSource } from '../../content/lectures/files.ts';
import type { RunPictureSpec } from '../../content/pictures/pictures.ts';
import { slideLayoutOf } from '../slide-layout.ts';
import type { Still } from '../still-stage.tsx';

type SceneSpec = Pick<RunPictureSpec, 'run' | 'rule' | 'scene' | 'points' | 'compared'>;

const RUNS = import.meta.glob<string>('../../content/pictures/*.raft', { query: '?raw', import: 'default', eager: true });

/** A lesson needs a scene, and is played only as far as its last one. The harm of a rule comes before this scene. */
const SCENE_AFTER_HARM = 'after 1500ms: scene "end"';

export function pictureSource({ run, rule: id }: SceneSpec): string {
  const rule = id && ruleById(id);
  if (rule) return ruleSource({ ...rule, pair: { ...rule.pair, steps: [...rule.pair.steps, SCENE_AFTER_HARM] } });
  return (
    RUNS[`../../content/pictures/${run}.raft`] ?? unitRunSource(run) ?? harmSource(run) ?? PRESETS.find(({ id }) => id === run)?.text ?? ''
  );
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
  const { scenario, steps } = run;
  const rule = spec.rule && ruleById(spec.rule);
  if (rule) {
    const { versus, harm } = rule.pair;
    return {
      scenario,
      versus,
      frame: harm[0],
      sideAtHarm: spec.compared?.side,
      step: { frame: harm[0], ...(spec.points && { points: spec.points }) },
      secondPoints: spec.points,
      scenes: [],
      hidden: spec.hide,
      layout: slideLayoutOf([], undefined),
    };
  }
  const step = { ...pictureStep(run, spec), ...spec.staging };
  const comparison = { versus: spec.compared?.versus, secondPoints: spec.points };
  return { scenario, ...comparison, frame: step.frame, step, scenes: steps, hidden: spec.hide, layout: slideLayoutOf(steps, step) };
}

/** The fragment that opens the run at the picture's step. A preset gets its short link, which also has its scenes. */
export async function pictureFragment(run: CourseRun, spec: SceneSpec): Promise<string> {
  if (spec.rule !== undefined) return ruleAddress({ id: spec.rule });
  const { frame, view = run.file.view } = pictureStep(run, spec);
  const isPreset = PRESETS.some(({ text }) => text === run.of.source);
  const scenario = isPreset ? { ...run.scenario, name: spec.run } : run.scenario;
  const content = { scenario, step: frame, versus: spec.compared?.versus, view: isPreset ? undefined : view };
  return encodeLink(content, () => (isPreset ? scenario : undefined));
}
