/** The scenes of the built-in files, in the order in which a user sees them. */
import {
  COURSE,
  type CourseRun,
  type Place,
  PRESETS,
  placeAfter,
  placeAt,
  playCourse,
  playLesson,
  presetScenario,
  readScenarioFile,
  restOf,
  runScenarioFile,
  type Scenario,
  stopsOf,
} from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import type { Shown } from './mount.testkit.ts';
import type { Screen } from './screens.testkit.ts';
import { type Subject, subjectsOf } from './subjects.testkit.ts';

interface WalkedScene extends Shown {
  /** Such as "03", or "03b" once the step's command has been given or its question is asked. */
  readonly number: string;
  readonly subjects: readonly Subject[];
}

interface Walk {
  readonly scenario: Scenario;
  readonly scenes: readonly WalkedScene[];
}

const numberOf = (position: number): string => `${position + 1}`.padStart(2, '0');

let lastPlayed: { readonly id: string; readonly result: unknown } | undefined;

/** A file is walked on one screen after another, so only the last run is kept. */
function playOnce<Result>(id: string, play: () => Result): Result {
  if (lastPlayed?.id !== id) lastPlayed = { id, result: play() };
  return lastPlayed.result as Result;
}

function finish<Result>(playing: Generator<unknown, Result>): Result {
  let result = playing.next();
  while (!result.done) result = playing.next();
  return result.value;
}

function presetWalk(id: string, text: string, { host }: Screen): Walk {
  const { run, scenario } = playOnce(id, () => ({
    run: runScenarioFile(readScenarioFile(text).file, WITH_PROGRAMS),
    scenario: presetScenario(id, undefined, WITH_PROGRAMS),
  }));
  // Scenes at one frame are shown as one.
  const steps = run.steps.filter((step, i) => run.steps[i + 1]?.frame !== step.frame);
  return {
    scenario,
    scenes: steps.map((step, i) => ({
      number: numberOf(i),
      frame: step.frame,
      scene: { logsEditor: host === 'page' ? 'run' : 'none' },
      subjects: subjectsOf(run, step, step.frame),
    })),
  };
}

function placesOnPage({ steps }: CourseRun): Place[] {
  const places: Place[] = [];
  for (let place = placeAt(0); place.step < steps.length; place = placeAfter(steps, place)) places.push(place);
  return places;
}

function lessonWalk(run: CourseRun, { host }: Screen): Walk {
  const places = host === 'present' ? stopsOf(run.steps).slice(0, -1) : placesOnPage(run);
  const scenes = places.flatMap((place) => {
    const step = run.steps[place.step];
    const frame = restOf(run.steps, place);
    const question = host !== 'present' || place.hasActed ? step.question : undefined;
    // A decision's board replaces the stage.
    if (question?.decision !== undefined) return [];
    // A question about a node is asked outside the node.
    const shown = question?.choices.some(({ node }) => node !== 0) ? { ...step, inside: undefined } : step;
    const subjects = subjectsOf(run, shown, frame, run.file.course.hide);
    return [{ number: `${numberOf(place.step)}${place.hasActed ? 'b' : ''}`, frame, lesson: { run, place }, subjects }];
  });
  return { scenario: run.scenario, scenes };
}

/** The runs of chapters and lectures, and those that show the harm of a wrong decision. */
const FURTHER_LESSONS = import.meta.glob<string>(['/src/ui/course/content/runs/*.raft', '/src/scenario/decision/harm/*.raft'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const BUILT_IN_FILES: readonly { readonly id: string; readonly play: (screen: Screen) => Walk }[] = [
  ...PRESETS.map(({ id, text }) => ({ id, play: (screen) => presetWalk(id, text, screen) })),
  ...COURSE.filter(({ kind }) => kind !== 'challenges').map(({ id }) => ({
    id,
    play: (screen) =>
      lessonWalk(
        playOnce(id, () => finish(playCourse(id, 'en', WITH_PROGRAMS))),
        screen,
      ),
  })),
  ...Object.entries(FURTHER_LESSONS).map(([path, text]) => ({
    id: `${path.includes('/harm/') ? 'harm' : 'unit'}-${path.replace(/.*\/(?:unit-)?(.*)\.raft$/, '$1')}`,
    play: (screen) =>
      lessonWalk(
        playOnce(path, () => finish(playLesson(text, 'en', WITH_PROGRAMS)).run),
        screen,
      ),
  })),
];
