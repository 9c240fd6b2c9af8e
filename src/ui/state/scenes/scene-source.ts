/** Connects a session with the scenes of its commands: they read its run, and its playback asks for them. */
import { type SceneSource, type Session, UNSETTLED } from '#session';
import { type FrameNumber, LIMITS } from '#sim';
import { lettersOf } from '#view/drawing';
import { commandScenesOf } from '#view/narrator/range';
import { type NarratedRun, stepAt } from '#view/step';
import { hasOutcomes } from '#view/summary';
import type { Catalogue } from '#view/text';
import type { StepCaption } from '../captions/captions.ts';

export function ownCommandsOf(session: Session, after: FrameNumber | undefined): NarratedRun['ownCommands'] {
  // During playback, the store's `head` lags behind the frames.
  return after === undefined ? undefined : { after, acts: () => session.scenario().acts, head: () => session.frame(LIMITS.frames).number };
}

/** In Manual, a timeout has no headline until its timer fires. The announcement lasts until then, or an old headline would return. */
function firstToldStep(run: NarratedRun, start: FrameNumber): FrameNumber {
  const stop = run.frame(start).manual === 'busy' ? (run.keyEvents().stopAfter(start) ?? start) : start;
  return run.moments().find(({ frame }) => frame >= start && frame <= stop)?.frame ?? start;
}

export function sceneSourceOf(run: () => NarratedRun, text: () => Catalogue): SceneSource {
  return {
    after: (frame) => {
      const scenes = commandScenesOf(run());
      const scene = scenes?.after(frame);
      if (scenes === undefined || scene === undefined) return undefined;
      const followsResult = scene.position > 0 && hasOutcomes(run().setup());
      return {
        start: firstToldStep(run(), scene.start),
        frame: scenes.stepOf(scene) ?? UNSETTLED,
        isLast: scene.end === undefined,
        followsResult,
        isManual: run().frame(scene.commands.at(-1)?.frame ?? scene.start).manual !== undefined,
      };
    },
    lettersAt: (frame) => {
      const { headline, outcome } = stepAt(run(), frame).sentences(text());
      return lettersOf(headline.text + (outcome?.gist?.text.text ?? ''));
    },
  };
}

/** Makes playback hold at the captions too. `captions` returns those that are not among an author's scenes. */
export function withCaptionHolds(source: SceneSource, captions: () => readonly StepCaption[]): SceneSource {
  return {
    after: (frame) => {
      const scene = source.after(frame);
      const [caption, further] = captions().filter((each) => each.frame > frame);
      if (caption === undefined) return scene;
      if (scene !== undefined && scene.frame < caption.frame) return { ...scene, isLast: false };
      // The commands are announced only on the way to a caption that follows them.
      const start = scene !== undefined && scene.start <= caption.frame ? scene.start : 0;
      const isLast = further === undefined && (scene === undefined || (scene.isLast && scene.frame === caption.frame));
      return { followsResult: false, isManual: false, ...scene, start, frame: caption.frame, isLast };
    },
    lettersAt: (frame) => {
      const caption = captions().find((each) => each.frame === frame);
      return caption === undefined ? source.lettersAt(frame) : lettersOf(caption.headline + caption.explanation);
    },
  };
}
