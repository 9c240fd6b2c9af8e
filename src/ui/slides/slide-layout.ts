/** Chooses the layout of a slide from what its scene points at. */
import type { LessonStep } from '#scenario';
import type { Point, PointedPart } from '#sim';
import { pointsAt, type Scene } from '#view/step';
import type { SlideLayout } from '../state/slide.ts';
import { impliedPoints } from './implied-points.ts';

export type SlideScene = Pick<Scene, 'name' | 'note' | 'points'> & Pick<LessonStep, 'view' | 'question'>;

/** The ring has one size for all `scenes`, so that the picture stays in place between slides. */
export function slideLayoutOf(scenes: readonly SlideScene[], scene: SlideScene | undefined): SlideLayout {
  const isExplicit = scenes.some(({ points }) => points?.some(isNewForm));
  const isAbout = (each: SlideScene, part: PointedPart): boolean =>
    isExplicit ? pointsAt(each, part) : impliedPoints(each).includes(part);
  const mayShowLogs = scenes.some(({ view }) => view === undefined || view.name === 'logs');
  return {
    showsProgress: scene !== undefined && isAbout(scene, 'progress'),
    hasLargeRing: mayShowLogs && scenes.some((each) => isAbout(each, 'messages')),
  };
}

/** True for the forms of `point` that 1.0 lacked. */
function isNewForm(point: Point): boolean {
  return typeof point === 'object' ? 'entry' in point : typeof point === 'string' && point !== 'log';
}
