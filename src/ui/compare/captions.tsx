/** The narration of each run, under its stage. At the harm and at the outcomes, its result takes that place. */

import type { ReactNode } from 'react';
import { showsPlayback } from '#session';
import type { Side } from '#sim';
import { secondRunNotes } from '#view/compare';
import { stepAt } from '#view/step';
import { Announcer } from '../controls/notices/announcer.tsx';
import { useView } from '../current-view.ts';
import { ReplacedNotice, useHasReplacedCommands } from '../playback/narration/replaced-notice.tsx';
import { Sentence } from '../playback/narration/sentence.tsx';
import { useNarration } from '../playback/narration/use-narration.ts';
import { SessionContext, useSession, useSessionState, useText } from '../session-context.tsx';
import { type OpenComparison, runWithoutScenes } from '../state/comparison/comparison.ts';
import { useLesson } from '../state/open-lesson.ts';
import { useStep } from '../state/steps/step.ts';
import { FittingSentences } from './fitting-sentences.tsx';
import { isAtOmission, type Position, type SidePosition, useTitles } from './use-position.ts';
import styles from './words.module.css';

interface CaptionsProps {
  readonly open: OpenComparison;
  readonly position: Position;
  readonly sides: readonly Side[];
  readonly isSlide: boolean;
}

export function Captions({ open, position, sides, isSlide }: CaptionsProps): ReactNode {
  const text = useText();
  const titles = useTitles(open, true);
  // Stacked diagrams are not in line with the columns, so a column must name its run.
  const showsTitles = useView().name === 'space-time' && sides.length > 1;
  const { transfer, rule } = open;
  // Without a conclusion, the headline gives the reason.
  const hasNote = rule === undefined && sides.includes(1) && position.outcome?.remark?.type !== 'inconclusive';
  const note = transfer === undefined || !hasNote ? '' : text.screen.sentences(secondRunNotes(text, transfer));
  const { open: lesson } = useLesson();
  // Present and lessons have their own places for the notice.
  const hasNotice = useHasReplacedCommands() && !isSlide && lesson === null;
  return (
    <div
      className={styles.captions}
      data-part="compared-captions"
      data-notice={hasNotice}
      data-scene={position.story?.told !== undefined}
      data-slide={isSlide}
    >
      {hasNotice && <ReplacedNotice className={styles.notice} />}
      {sides.map((side) => (
        <SessionContext key={side} value={open.comparison.sessions[side]}>
          <div className={styles.column} data-waiting={isFaded(position, side)}>
            {showsTitles && <small>{titles[side]}</small>}
            <Caption open={open} position={position} side={side} title={titles[side]} />
          </div>
        </SessionContext>
      ))}
      {note !== '' && (
        <p className={styles.note} style={{ gridColumn: sides.length }}>
          {note}
        </p>
      )}
    </div>
  );
}

/** A caption fades while its run waits for the other, and while a story plays on from its scene. */
function isFaded({ sides, difference, story }: Position, side: Side): boolean {
  return story?.destination !== undefined || (sides?.[side].isWaiting === true && !difference && !story?.scene);
}

interface CaptionProps extends Pick<CaptionsProps, 'open' | 'position'> {
  readonly side: Side;
  readonly title: string;
}

function Caption({ open, position: { sides, difference, outcome, story }, side, title }: CaptionProps): ReactNode {
  const { compare: words, language } = useText();
  const result = outcome && open.rule?.[language].results[side];
  // Two results side by side would be read as a conclusion.
  if (result === undefined && outcome?.remark?.type === 'inconclusive') return null;
  if (outcome !== undefined) {
    return (
      <h3 data-result="" data-harm={result === undefined ? outcome.hasViolation[side] : side === 1}>
        {result ?? <Sentence>{outcome.headlines[side]}</Sentence>}
      </h3>
    );
  }
  if (story?.told !== undefined || story?.destination !== undefined) {
    const reaction = story.told?.[language].captions?.[side];
    return reaction !== undefined && <h3 data-result="">{reaction}</h3>;
  }
  if (difference !== undefined && sides?.[side].isIdle) {
    const hasNode = difference.node <= open.comparison.sessions[side].frame(difference.frames[side]).nodes.length;
    const idle = hasNode ? words.idle(difference.node) : words.noNode(difference.node);
    return <h3>{isAtOmission(open, difference.frames) ? words.leftOut : idle}</h3>;
  }
  const position = sides?.[side];
  const differsAt = open.comparison.difference()?.frames[side] ?? Number.POSITIVE_INFINITY;
  return <Narration title={title} position={position} isBeforeDifference={position !== undefined && position.step < differsAt} />;
}

interface NarrationProps {
  readonly title: string;
  readonly position: SidePosition | undefined;
  readonly isBeforeDifference: boolean;
}

function Narration({ title, position, isBeforeDifference }: NarrationProps): ReactNode {
  const session = useSession();
  const text = useText();
  const played = useNarration();
  const step = useStep(position?.step);
  const cursor = useSessionState((state) => (state.playing ? 0 : state.cursor));
  const usual = position === undefined || position.step === cursor ? played : step.sentences(text);
  // Some outcomes are predicted only for unchanged Raft, so they would make equal runs look different.
  const omitsOutcome = isBeforeDifference && usual.outcome !== undefined;
  const { headline, reason, event, outcome } = omitsOutcome ? stepAt(runWithoutScenes(session), step.frame.number).sentences(text) : usual;
  const detail = outcome?.lines.length ? (event ?? reason) : (reason ?? event);
  const isOfPlayback = useSessionState(showsPlayback);
  const hasTime = !isOfPlayback || played.waitsForReason || outcome !== undefined;
  const spoken = [`${title}: ${headline.text}`, (hasTime && detail?.text) || ''];
  return (
    <>
      <h3>
        <Sentence>{headline}</Sentence>
      </h3>
      <FittingSentences>{detail}</FittingSentences>
      <Announcer text={spoken} step={step.frame.number} />
    </>
  );
}
