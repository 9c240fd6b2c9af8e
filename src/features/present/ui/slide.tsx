/** Chooses what the stage shows on a slide. */

import type { ReactNode } from 'react';
import { useView } from '#ui/current-view.ts';
import { DecisionPicture } from '#ui/kit/decision.ts';
import { useScene, useScenes } from '#ui/kit/run.ts';
import { slideLayoutOf } from '#ui/kit/slides.ts';
import { Stage } from '#ui/kit/stage.tsx';
import { useFrame, useSessionState } from '#ui/session-context.tsx';
import { usePresentedStop } from './presented-lesson.ts';

export function Slide(): ReactNode {
  const lesson = usePresentedStop();
  const ownScenes = useScenes().scenes;
  const ownScene = useScene(useFrame().number).scene;
  const scenes = lesson?.run.steps ?? ownScenes;
  const scene = lesson === undefined ? ownScene : lesson.step;
  const isViewChosen = useSessionState(({ view }) => view !== null);
  // Where no scene has asked for `logs`, the presenter's link has, and gets the leader's progress too.
  const showsFullLogs = useView().name === 'logs' && (isViewChosen || scenes.length === 0);
  const layout = showsFullLogs ? { showsProgress: true, hasLargeLogs: true } : slideLayoutOf(scenes, scene);
  if (lesson?.isAsked && lesson.isAtStop && lesson.question?.decision) return <DecisionPicture situation={lesson.question.decision} />;
  return <Stage variant="slide" {...layout} />;
}
