/** Chooses what the stage shows on a slide. */
import type { ReactNode } from 'react';
import { useView } from '#ui/current-view.ts';
import { useScene, useScenes } from '#ui/kit/run.ts';
import { Stage } from '#ui/kit/stage.tsx';
import { useFrame, useSessionState } from '#ui/session-context.tsx';
import { isAboutMessages, isAboutProgress, type SceneText } from '../view/scene-topic.ts';
import { useHallScene } from './hall.ts';

export function Slide(): ReactNode {
  const lesson = useHallScene();
  const ownScenes = useScenes().scenes;
  const ownScene = useScene(useFrame().number).scene;
  const scenes: readonly SceneText[] = lesson?.run.steps ?? ownScenes;
  const scene = lesson === undefined ? ownScene : lesson.step;
  const isViewChosen = useSessionState(({ view }) => view !== null);
  // Where no scene has asked for the Logs view, the presenter has, and gets all of it.
  const showsFullLogs = useView().name === 'logs' && (isViewChosen || scenes.length === 0);
  // The ring has one size for all scenes, so that the picture stays in place between slides.
  const hasLargeRing = !showsFullLogs && scenes.some(isAboutMessages);
  return (
    <Stage variant="slide" showsProgress={showsFullLogs || (scene !== undefined && isAboutProgress(scene))} hasLargeRing={hasLargeRing} />
  );
}
