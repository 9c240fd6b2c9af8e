/** The stops of a figure: those that its chapter names, or else the scenes and questions of its run. */
import { type CourseRun, type LessonStep, type Place, type ScenarioFile, stopsOf } from '#scenario';
import type { Language } from '#view/text';
import { stopCaption } from '../../content/chapters/sections.ts';
import { CHAPTER_STOPS, type ChapterStop, type Staging } from '../../content/etcd/stops.ts';

export interface FigureStop extends Place {
  /** The step of the scenario's own scenes that is stored as progress. The lesson's screen continues there too. */
  readonly storedStep: number;
  /** The parts and concepts that the stage leaves out. */
  readonly hidden: readonly string[];
}

interface StagedRun {
  /** The run with the steps to which the stops refer. */
  readonly run: CourseRun;
  readonly stops: readonly FigureStop[];
}

/** Returns what the stage shows at a chapter's stop. */
export function pictureOfStop(stop: ChapterStop, isPhone: boolean): { readonly staging: Staging; readonly hide: readonly string[] } {
  const { scene: _scene, caption: _caption, isAboutLogs, ...staging } = stop;
  return isPhone && isAboutLogs ? { staging: { ...staging, view: { name: 'logs' } }, hide: ['ring'] } : { staging, hide: [] };
}

export function stagedRun(id: string, run: CourseRun, language: Language, isPhone: boolean): StagedRun {
  const named = CHAPTER_STOPS[id];
  if (named === undefined) return { run, stops: sceneStops(run) };
  const steps = named.map(
    (stop): LessonStep => ({
      ...(run.steps[sceneIndex(run.file, stop.scene)] as LessonStep),
      ...pictureOfStop(stop, isPhone).staging,
      ...(stop.caption && stopCaption(stop.caption, language)),
    }),
  );
  const stops = named.map(
    (stop, step): FigureStop => ({
      step,
      hasActed: false,
      storedStep: sceneIndex(run.file, stop.scene),
      hidden: pictureOfStop(stop, isPhone).hide,
    }),
  );
  return { run: { ...run, steps }, stops };
}

/** A scene and its question are separate stops. */
function sceneStops({ steps, file }: CourseRun): readonly FigureStop[] {
  return stopsOf(steps)
    .filter(({ step, hasActed }) => step < steps.length && (hasActed || steps[step]?.name || steps[step]?.note))
    .map((place) => ({ ...place, storedStep: place.step, hidden: file.course.hide ?? [] }));
}

/** The scene is found in the file, because the run's steps are translated. */
function sceneIndex(file: ScenarioFile, scene: string): number {
  const index = file.steps.flatMap(({ action }) => (action.type === 'beat' ? action.name : [])).indexOf(scene);
  if (index < 0) throw new Error(`The run "${file.name}" has no scene "${scene}".`);
  return index;
}

/** Returns the index of the stop at which a reader continues. It is never the last, because reaching that one finishes the run. */
export function stopToResume(stops: readonly FigureStop[], reached: number): number {
  const passed = stops.filter(({ storedStep }) => storedStep < reached).length;
  return Math.max(0, Math.min(passed, stops.length - 2));
}
