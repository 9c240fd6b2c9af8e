/** Chooses the layout of a slide from what its scene points at. */

import type { LessonStep } from '#scenario';
import type { Point } from '#sim';
import { pointsAt, type Scene } from '#view/step';
import type { SlideLayout } from '../../state/stage-scene.ts';
import { mentionsProgress } from './implied-points.ts';

export type SlideScene = Pick<Scene, 'name' | 'note' | 'points'> & Pick<LessonStep, 'view' | 'question'>;

/** The stage has one proportion for all `scenes`, so that the picture stays in place between slides. */
export function slideLayoutOf(scenes: readonly SlideScene[], scene: SlideScene | undefined): SlideLayout {
  const isExplicit = scenes.some(({ points }) => points?.some(isNewForm));
  return {
    showsProgress: scene !== undefined && (isExplicit ? pointsAt(scene, 'progress') : mentionsProgress(scene)),
    hasLargeLogs: scenes.some(({ view }) => view?.name === 'logs'),
  };
}

/** True for the forms of `point` that 1.0 lacked. */
function isNewForm(point: Point): boolean {
  return typeof point === 'object' ? 'entry' in point : typeof point === 'string' && point !== 'log';
}
