/** Plays both runs of a pair over their pictures, from the first command or the rule's situation to the pictures' scene. */

import { type ReactNode, useEffect, useMemo } from 'react';
import { createPortal } from 'react-dom';
import { ownLessonId, ruleById, scenesOfRule } from '#scenario';
import { type FrameNumber, SIDES } from '#sim';
import { ComparisonLoader } from '../../../compare/comparison-parts.tsx';
import { SideStage } from '../../../compare/side.tsx';
import { useView } from '../../../current-view.ts';
import { SessionContext, useSession, useSessionState } from '../../../session-context.tsx';
import { type OpenComparison, useComparison } from '../../../state/comparison.ts';
import { WithScene } from '../../../state/stage-scene.ts';
import type { RunPictureSpec } from '../../content/pictures/pictures.ts';
import { useCourseRun, useLessonPace } from '../../lesson/course-run.ts';
import { pictureSource, pictureStill } from '../../slides/pictures/scene.ts';
import { type Still, useOwnSession, usePointsIn, useStillScene } from '../../slides/still-stage.tsx';
import styles from './figure.module.css';

const PLAYED_IN_SECONDS = 10;

interface LivePairProps {
  /** The picture of the run without the rule. */
  readonly spec: RunPictureSpec;
  readonly ruleBox: HTMLElement;
  readonly harmBox: HTMLElement;
  readonly isPaused: boolean;
  readonly onEnd: () => void;
}

interface Playback {
  readonly still: Still;
  readonly from: FrameNumber;
  /** Simulated microseconds per second. */
  readonly speed: number;
}

export function LivePair(props: LivePairProps): ReactNode {
  const { spec, onEnd } = props;
  const { run, failure } = useCourseRun(useMemo(() => ownLessonId(pictureSource(spec), false), [spec]));
  useEffect(() => {
    if (failure !== undefined) onEnd();
  }, [failure, onEnd]);
  const playback = useMemo((): Playback | undefined => {
    if (run === undefined) return undefined;
    const still = pictureStill(run, spec);
    const rule = spec.rule && ruleById(spec.rule);
    const situation = rule && scenesOfRule(rule)[0]?.frames[0];
    // A rule's situation can come before its first command.
    const from = Math.min(run.scenario.acts[0]?.after ?? 0, situation ?? still.frame);
    const duration = (run.frames[still.frame]?.time ?? 0) - (run.frames[from]?.time ?? 0);
    return { still, from, speed: duration / PLAYED_IN_SECONDS };
  }, [run, spec]);
  const session = useOwnSession(useMemo(() => playback && { ...playback.still, frame: playback.from }, [playback]));
  if (session === undefined || playback === undefined) return null;
  return (
    <SessionContext value={session}>
      <ComparisonLoader />
      <Scene {...props} {...playback} />
    </SessionContext>
  );
}

function Scene(props: LivePairProps & Playback): ReactNode {
  const { still, speed, isPaused, onEnd } = props;
  const session = useSession();
  const open = useComparison();
  const isOpen = open !== undefined;
  const isPlaying = useSessionState(({ playing }) => playing);
  const isOver = useSessionState(({ cursor, versus }) => cursor >= still.frame || versus === null);
  useLessonPace();
  const scene = useStillScene(still, false);
  usePointsIn(session, still.secondPoints);
  // Playback stops by itself at a violation, which may come before the scene.
  useEffect(() => {
    if (isOver) onEnd();
    else if (isPaused) session.pause();
    else if (isOpen && !isPlaying) {
      session.setSpeed(speed);
      session.play(still.frame);
    }
  }, [session, still, speed, isOpen, isPaused, isPlaying, isOver, onEnd]);
  return <WithScene scene={scene}>{open && <Sides {...props} open={open} />}</WithScene>;
}

function Sides({ open, spec, ruleBox, harmBox }: LivePairProps & { readonly open: OpenComparison }): ReactNode {
  const view = useView();
  return SIDES.map((side) =>
    createPortal(
      <div className={styles.stage} data-live="">
        <div inert>
          <SessionContext value={open.comparison.sessions[side]}>
            <SideStage open={open} side={side} view={view} />
          </SessionContext>
        </div>
      </div>,
      side === spec.compared?.side ? harmBox : ruleBox,
      side,
    ),
  );
}
