/** Finds the slide that follows the one shown, for the speaker window. */

import { type CourseRun, type Place, stopsOf } from '#scenario';
import type { Session } from '#session';
import { scriptedView } from '#ui/current-view.ts';
import { nextTitleOf, titleOf } from '#ui/kit/lesson.ts';
import { nextStory, sceneHeadline } from '#ui/kit/rules.ts';
import { describeStep } from '#ui/kit/run.ts';
import { type DeckPart, type DeckPlace, lessonStill, type Still, slideLayoutOf } from '#ui/kit/slides.ts';
import { storyOf } from '#ui/kit/stage.tsx';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import { presentedStop, presentedStops } from './presented-lesson.ts';
import { presentedScenes, sceneAhead } from './show.ts';
import { coversSlide } from './story-navigator.ts';

export type Preview = Extract<DeckPart, { text: string }> | { readonly type: 'still'; readonly still: Still };

interface Upcoming {
  /** Empty after the last slide. */
  readonly title: string;
  readonly preview?: Preview;
}

function stopOf(text: Catalogue, run: CourseRun, place: Place): Upcoming {
  const step = run.steps[place.step];
  if (step === undefined) return { title: text.present.lessonEnd };
  const title = (place.hasActed ? step.question?.text : step.name || step.note) || titleOf(text, run);
  return { title, preview: { type: 'still', still: lessonStill(run, place) } };
}

/** `nextRun` is the run of the lecture's next part, if that is a lesson and has been played. */
export function upcomingSlide(session: Session, text: Catalogue, place: DeckPlace | undefined, nextRun: CourseRun | undefined): Upcoming {
  const scene = presentedStop(session);
  const stop = scene && presentedStops(scene.run)[scene.stop + 1];
  if (scene !== undefined && stop !== undefined) return stopOf(text, scene.run, stop);
  if (place === undefined) return scene === undefined ? upcomingScene(session, text) : { title: nextTitleOf(text, scene.run) ?? '' };
  const rule = nextStory(place);
  if (rule !== undefined) return { title: COURSE_WORDS[text.language].course.ruleStory(rule[text.language].title) };
  const part = place.deck.parts[place.position + 1];
  // The speaker window does not compute an experiment a second time.
  if (part === undefined || part.type === 'experiment') return { title: part?.title ?? '' };
  if (part.type !== 'lesson') return { title: part.title, preview: part };
  return { ...(nextRun && stopOf(text, nextRun, stopsOf(nextRun.steps)[0] as Place)), title: part.title };
}

function upcomingScene(session: Session, text: Catalogue): Upcoming {
  const story = storyOf(session);
  if (story !== undefined) {
    const afterHarm = coversSlide() ? text.present.backToSlide : '';
    const next = story.comparison.adjacentScene(1);
    return { title: next && story.rule ? sceneHeadline(story.rule, next, text).text : afterHarm };
  }
  const beat = sceneAhead(session);
  if (beat === undefined) return { title: '' };
  const { frame, name } = beat;
  const { head, playing } = session.store.getState();
  const title = name || (frame <= head ? describeStep(session, frame).sentences(text).headline.text : text.present.unnamed(frame));
  // During playback the next key event changes too often to draw each.
  if (playing) return { title };
  const still = {
    scenario: session.portableScenario(),
    versus: session.store.getState().versus ?? undefined,
    frame,
    step: { ...beat, view: scriptedView(session, frame) },
    scenes: presentedScenes(session),
    hidden: [],
    layout: slideLayoutOf(presentedScenes(session), beat),
  };
  return { title, preview: { type: 'still', still } };
}
