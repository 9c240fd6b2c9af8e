/** The text above the picture: the open lesson, or the narration of the run. */

import { type CSSProperties, type ReactNode, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { isEmbedded } from '#page/address.ts';
import { lazy } from '../../controls/loading/lazy.ts';
import { useBox } from '../../controls/use-box.ts';
import { FoldedStrip } from '../../playback/narration/folded-strip.tsx';
import { HasTransport } from '../../playback/narration/has-transport.ts';
import { useLongestNote } from '../../playback/narration/longest-note.ts';
import { ReplacedNotice, useHasReplacedCommands } from '../../playback/narration/replaced-notice.tsx';
import { Strip } from '../../playback/narration/strip.tsx';
import { useSession, useSessionState } from '../../session-context.tsx';
import { useIsEditorShown } from '../../stage/editor-shown.ts';
import { WithRing } from '../../stage/ring/with-ring.tsx';
import { editedCaption } from '../../state/captions/captions.ts';
import { useIsUprightPhone } from '../../state/layout.ts';
import { type OpenLesson, useLesson } from '../../state/open-lesson.ts';
import { hasCommandsAfter } from '../../state/scenes/own-scenes.ts';
import { useScenes } from '../../state/scenes/scene.ts';
import { stageScene } from '../../state/stage-scene.ts';
import styles from './caption.module.css';

const CaptionEditor = lazy(async () => (await import('../../playback/narration/editing/caption-editor.tsx')).CaptionEditor);
const Lesson = lazy(async () => (await import('../../course/lesson/lesson.tsx')).Lesson);

/** With this many more lines, a phone that is 320 px wide shows a scene of 320 letters. A longer scene needs "Why?". */
const MAX_ADDED_LINES = 8;

interface CaptionProps {
  /** Adds each event's further effects, and the next event. */
  readonly isDetailed: boolean;
  /** A phone's sheet is open, and needs the room of the notes. */
  readonly hasSheet: boolean;
  /** The controls at the right of the headline. */
  readonly bar: ReactNode;
}

/**
 * The height depends on the layout (`--sentence`) and on the run's longest note, never on the step, so the picture keeps its size while
 * the user steps. A longer text scrolls. A lesson makes the caption higher, because its questions must be in sight. So does a scene that
 * a phone would cut.
 */
export function Caption({ isDetailed, hasSheet, bar }: CaptionProps): ReactNode {
  const { open: lesson } = useLesson();
  const note = useLongestNote();
  const isEditingLogs = useIsEditorShown();
  const isPhone = useIsUprightPhone();
  const isFolded = isPhone && lesson === null;
  const hasNotes = note !== undefined && lesson === null && !(isFolded && hasSheet);
  const editedStep = editedCaption.useValue().step;
  const isReceived = useIsReceived();
  const [barBox, { width: barWidth }] = useBox();
  // A lesson's free play has its own place for the notice.
  const hasNotice = useHasReplacedCommands() && (lesson === null || lesson.kind === 'challenges');
  const [addedLines, addLine] = useAddedLines(isPhone && !hasSheet);
  return (
    <div
      className={styles.head}
      style={{ '--measured-bar': `${barWidth}px`, '--added-lines': addedLines } as CSSProperties}
      data-part="head"
      data-folded={isFolded}
      data-received={isReceived && isPhone && !hasSheet}
      data-yields={isEditingLogs}
      data-note={hasNotes ? note : undefined}
    >
      <div className={styles.caption} data-part="sentence" data-grows={lesson !== null} data-notice={hasNotice}>
        <HasTransport value={!isEmbedded()}>
          {lesson === null ? (
            <WithRing>
              {isFolded ? (
                <FoldedStrip
                  isDetailed={isDetailed}
                  hasNotes={hasNotes}
                  prefersReason={isPhone && !isReceived}
                  addedLines={addedLines}
                  onAddLine={hasNotice ? undefined : addLine}
                />
              ) : (
                <Strip isDetailed={isDetailed} />
              )}
            </WithRing>
          ) : (
            <LessonArea lesson={lesson} />
          )}
        </HasTransport>
        {hasNotice && <ReplacedNotice className={styles.notice} />}
      </div>
      {editedStep !== undefined && <CaptionEditor key={editedStep} step={editedStep} />}
      <div ref={barBox} className={styles.bar}>
        {bar}
      </div>
    </div>
  );
}

/**
 * Returns the lines that a phone's caption has added for long scenes, and a function that adds one more, if there is room. The lines stay
 * until another run opens, so that the picture does not move back and forth.
 */
function useAddedLines(hasRoom: boolean): readonly [number, (() => void) | undefined] {
  const runId = useSessionState((state) => state.runId);
  const [added, setAdded] = useState({ runId, lines: 0 });
  const lines = hasRoom && added.runId === runId ? added.lines : 0;
  const addLine = useCallback(() => setAdded({ runId, lines: lines + 1 }), [runId, lines]);
  return [lines, hasRoom && lines < MAX_ADDED_LINES ? addLine : undefined];
}

/** True if the run had scenes of commands when it opened. A later command does not change that, so that the picture stays in place. */
function useIsReceived(): boolean {
  const session = useSession();
  useScenes();
  const hasScenes = useSessionState(() => hasCommandsAfter(session, 0));
  const runId = useSessionState((state) => state.runId);
  const isChanged = useSessionState((state) => state.isChanged);
  const receivedRun = useRef<number>(undefined);
  if (!isChanged) receivedRun.current = hasScenes ? runId : undefined;
  return receivedRun.current === runId;
}

function LessonArea({ lesson }: { readonly lesson: OpenLesson }): ReactNode {
  const session = useSession();
  // A challenge allows no command until it has loaded and set its own rule.
  useLayoutEffect(() => {
    if (lesson.kind !== 'challenges') return undefined;
    if (stageScene.get(session).challengeRule === null) stageScene.set(session, { challengeRule: () => false });
    return () => stageScene.set(session, { challengeRule: null });
  }, [session, lesson]);
  return <Lesson key={lesson.id} open={lesson} />;
}
