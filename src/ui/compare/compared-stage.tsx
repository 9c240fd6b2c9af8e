/** Two stages side by side, or two space-time diagrams one above the other. A phone shows one side at a time. */

import { type ReactNode, useLayoutEffect } from 'react';
import type { RuleScene } from '#scenario';
import { SIDES, type Side } from '#sim';
import { Segmented } from '../controls/segmented.tsx';
import { useBox } from '../controls/use-box.ts';
import { useView } from '../current-view.ts';
import { ComparedButtons, ComparedTimeline } from '../playback/timeline/compared-timeline.tsx';
import { SessionContext, useSession, useText } from '../session-context.tsx';
import { useFollowScenes } from '../stage/follow-scenes.ts';
import { SceneLoader } from '../stage/scene-loader.tsx';
import { StageNotices } from '../stage/stage-notices.tsx';
import { type OpenComparison, shownSide } from '../state/comparison/comparison.ts';
import { useStageScene } from '../state/stage-scene.ts';
import { Captions } from './captions.tsx';
import styles from './compare.module.css';
import { ComparedWords } from './compared-words.tsx';
import { CloseButton, SideStage, SideTitle, Verdict } from './side.tsx';
import { useStackedHeight } from './stacked-height.ts';
import { usePosition, useTitles } from './use-position.ts';

/** In pixels. A narrow screen needs the height to put each ring above its logs. A smaller one shows one side at a time. */
function hasRoomForBoth({ width, height }: { readonly width: number; readonly height: number }): boolean {
  return width === 0 || width >= 900 || (width >= 640 && height >= 560);
}

/** The height of the headline and the captions, in pixels. */
const WORDS = 140;

interface ComparedStageProps {
  readonly open: OpenComparison;
  /** The row of controls above the pictures. */
  readonly bar?: ReactNode;
  /** False where an author's text, or the slide's own narration, describes the runs. */
  readonly hasWords?: boolean;
  /** Each run's sentence stands under it. At the harm of a rule, it always does. */
  readonly hasCaptions?: boolean;
  /** For a screen without the laboratory's time row: a row of its own, or only its buttons, beside the bar. */
  readonly timeline?: 'row' | 'buttons' | undefined;
  /** On a slide, the factor by which a story's picture must grow for its labels to be as large as those of a single run. */
  readonly slideFactor?: number;
  /** The story is a figure in a chapter. Its pictures take no input, and its runs cannot be closed. */
  readonly isFigure?: boolean;
}

export function ComparedStage({
  open,
  bar,
  hasWords = false,
  hasCaptions = hasWords,
  timeline,
  slideFactor,
  isFigure = false,
}: ComparedStageProps): ReactNode {
  const { comparison } = open;
  const words = useText().compare;
  const view = useView();
  const titles = useTitles(open);
  const position = usePosition(open);
  const isSlide = useStageScene(({ slide }) => slide !== undefined);
  const isStory = useStageScene(({ story }) => story !== undefined);
  const [box, size] = useBox<HTMLElement>();
  const stacked = useStackedHeight();
  const isTooLow = stacked > 0 && size.height > 0 && size.height < stacked + (hasWords ? WORDS : 0);
  const hasRoom = hasRoomForBoth(size) && !isTooLow;
  const isShared = position.story?.isShared === true;
  const fitsBoth = hasRoom || ((isSlide || isFigure) && size.width >= 640);
  const [chosen, setChosen] = useChosenSide(position.story?.destination ?? position.story?.scene, !fitsBoth);
  const fitting = fitsBoth ? SIDES : [chosen];
  const sides: readonly Side[] = isShared ? [0] : fitting;
  const hasVerdict = !(isStory && position.story?.isBeforeHarm);
  const harmed = open.rule && position.harm ? 1 : undefined;
  useFollowScenes();
  return (
    <section
      ref={box}
      className={styles.comparison}
      aria-label={words.label}
      data-part="stage"
      data-view={view.name}
      data-figure={isFigure}
    >
      {timeline === 'buttons' ? (
        <div className={styles.bar}>
          {bar}
          <ComparedButtons open={open} />
        </div>
      ) : (
        !hasWords && bar
      )}
      <StageNotices isPresented={isSlide} />
      <div className={styles.picture} data-part="picture" data-compared="" data-words={hasWords}>
        {hasWords && <ComparedWords open={open} bar={timeline !== 'buttons' && bar} hasActions={!isFigure} />}
        {fitting.length === 1 && <SideSwitch {...{ open, chosen, harmed, hasVerdict, isShared }} onChoose={setChosen} />}
        <div
          className={styles.sides}
          data-stacked={view.name === 'space-time'}
          data-presents-story={isSlide && open.story !== undefined}
          data-shared={isShared && fitting.length > 1}
          inert={isFigure}
        >
          {sides.map((side) => (
            <SessionContext key={side} value={comparison.sessions[side]}>
              <section className={styles.side} aria-label={titles[side]}>
                {fitting.length > 1 && (
                  <SideTitle
                    title={titles[side]}
                    isHarmed={side === harmed}
                    hasVerdict={hasVerdict}
                    isNeutral={position.story?.isBeforeDecision === true}
                    onClose={() => void comparison.close(side)}
                  />
                )}
                <SideStage open={open} side={side} view={view} slideFactor={slideFactor} />
              </section>
            </SessionContext>
          ))}
        </div>
        {(hasCaptions || (open.rule && position.harm)) && <Captions open={open} position={position} sides={sides} isSlide={isSlide} />}
      </div>
      {timeline === 'row' && <ComparedTimeline open={open} isOwnRow />}
      <SceneLoader />
    </section>
  );
}

/** Where only one side fits, a story shows the right decision, the wrong one, and then its harm. The user can switch at any time. */
function useChosenSide(scene: RuleScene | undefined, isAlone: boolean): readonly [Side, (side: Side) => void] {
  const session = useSession();
  const kind = scene?.kind;
  useLayoutEffect(() => {
    if (kind === 'decision') shownSide.set(session, { side: 0 });
    if (kind === 'harm') shownSide.set(session, { side: 1 });
  }, [session, kind]);
  useLayoutEffect(() => shownSide.set(session, { isAlone }), [session, isAlone]);
  useLayoutEffect(() => () => shownSide.set(session, { side: 1, isAlone: false }), [session]);
  return [shownSide.useValue().side, (side) => shownSide.set(session, { side })];
}

interface SideSwitchProps {
  readonly open: OpenComparison;
  readonly chosen: Side;
  readonly harmed: Side | undefined;
  readonly hasVerdict: boolean;
  /** One stage stands for both runs, so the switch only keeps its room. */
  readonly isShared: boolean;
  readonly onChoose: (side: Side) => void;
}

/** Takes the place of both titles. */
function SideSwitch({ open, chosen, harmed, hasVerdict, isShared, onChoose }: SideSwitchProps): ReactNode {
  const words = useText().compare;
  const titles = useTitles(open, true);
  const contentOf = (side: Side): ReactNode => (
    <SessionContext value={open.comparison.sessions[side]}>
      <b>{titles[side]}</b>
      <Verdict isHarmed={side === harmed} hasVerdict={hasVerdict} />
    </SessionContext>
  );
  return (
    <div className={styles.switch} data-hidden={isShared}>
      <Segmented
        label={words.sideSwitch}
        segments={SIDES.map((side) => ({ value: `${side}`, title: titles[side], content: contentOf(side) }))}
        chosen={`${chosen}`}
        onChoose={(side) => onChoose(side === '0' ? 0 : 1)}
      />
      <CloseButton title={titles[chosen]} onClose={() => void open.comparison.close(chosen)} />
    </div>
  );
}
