/** The narration of both runs, each above or below its stage. At the outcomes, their summaries take its place. */
import type { ReactNode } from 'react';
import { SIDES, type Side } from '#sim';
import { transferSentences } from '#view/step';
import { useView } from '../current-view.ts';
import { SessionContext, useSessionState, useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison.ts';
import { useLesson } from '../state/open-lesson.ts';
import { useStep } from '../state/step.ts';
import { ReplacedNotice, useHasReplacedCommands } from '../story/replaced-notice.tsx';
import { Sentence } from '../story/sentence.tsx';
import { useNarration } from '../story/use-narration.ts';
import { useSidePanel } from '../tabs.ts';
import { Announcer } from '../text/announcer.tsx';
import { ComparedOutcomes } from './compared-outcomes.tsx';
import { type SidePosition, usePosition, useTitles } from './use-position.ts';
import styles from './words.module.css';

/** On a slide, a reason with more characters than this needs smaller type. */
const LONG_REASON = 150;

interface ComparedWordsProps {
  readonly open: OpenComparison;
  readonly sides?: readonly Side[];
  /** Present sets the sizes of the type. */
  readonly isSlide?: boolean;
}

export function ComparedWords({ open, sides = SIDES, isSlide = false }: ComparedWordsProps): ReactNode {
  const text = useText();
  const { compare: words } = text;
  const { sides: positions, difference, outcome } = usePosition(open);
  const titles = useTitles(open);
  // Stacked diagrams, and a slide's pictures beside its panel, are not in line with the columns, so a column must name its run.
  const isBesidePanel = useSidePanel(({ isOpened }) => isOpened) && isSlide;
  const showsTitles = (useView().name === 'space-time' || isBesidePanel) && sides.length > 1;
  const note = open.transfer === undefined ? '' : text.screen.sentences(transferSentences(text, open.transfer));
  const place = difference && (difference.isAfterFirstCommand ? words.differenceAfterCommand : words.firstDifference);
  const { open: lesson } = useLesson();
  // Present and lessons have their own places for the notice.
  const hasNotice = useHasReplacedCommands() && !isSlide && lesson === null;
  return (
    <section
      className={styles.words}
      aria-label={text.screen.narration.label}
      data-slide={isSlide}
      data-sides={sides.length}
      data-part="compared-words"
      data-notice={hasNotice}
    >
      {hasNotice && <ReplacedNotice className={styles.notice} />}
      {outcome === undefined ? (
        sides.map((side) => (
          <SessionContext key={side} value={open.comparison.sessions[side]}>
            <div className={styles.column} data-side={side} data-waiting={positions?.[side].isWaiting && !difference}>
              <p className={styles.kicker}>
                {[showsTitles && titles[side], (side === sides[0] || showsTitles) && place].filter(Boolean).join(' · ')}
              </p>
              <Narration title={titles[side]} position={positions?.[side]} />
              {side === 1 && note !== '' && (
                <p className={styles.note} title={note}>
                  {note}
                </p>
              )}
            </div>
          </SessionContext>
        ))
      ) : (
        <ComparedOutcomes
          open={open}
          outcome={outcome}
          sides={sides}
          note={note}
          titles={showsTitles ? titles : undefined}
          isSlide={isSlide}
        />
      )}
    </section>
  );
}

function Narration({ title, position }: { readonly title: string; readonly position: SidePosition | undefined }): ReactNode {
  const text = useText();
  const played = useNarration();
  const step = useStep(position?.step);
  const cursor = useSessionState((state) => (state.playing ? 0 : state.cursor));
  const { headline, reason, event, outcome } = position === undefined || position.step === cursor ? played : step.sentences(text);
  const detail = outcome?.lines.length ? (event ?? reason) : (reason ?? event);
  const spoken = [`${title}:`, headline.text, position && detail?.text].filter(Boolean).join(' ');
  return (
    <>
      <h3>
        <Sentence>{headline}</Sentence>
      </h3>
      <p className={styles.reason} data-long={(detail?.text.length ?? 0) > LONG_REASON}>
        {detail && <Sentence>{detail}</Sentence>}
      </p>
      <Announcer text={spoken} step={step.frame.number} />
    </>
  );
}
