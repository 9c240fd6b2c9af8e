/** One run of a comparison: its title with its safety verdict, and its picture. */

import { type ReactNode, useCallback, useLayoutEffect, useMemo } from 'react';
import type { StageView } from '#scenario';
import { type ClusterSetup, followsRaft, type Side } from '#sim';
import { mainViolation, propertyLabel } from '#view/step';
import { Button } from '../controls/button.tsx';
import { useEscape } from '../controls/escape-stack.ts';
import { Icon } from '../controls/icon.tsx';
import { useBox } from '../controls/use-box.ts';
import { useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { SelectionAnnouncer } from '../stage/ring/selection-announcer.tsx';
import { StatusStrip } from '../stage/status/status-strip.tsx';
import { mainView } from '../stage/views/view-list.ts';
import { Views } from '../stage/views.tsx';
import { type OpenComparison, SideContext, stageRoot } from '../state/comparison/comparison.ts';
import { stageScene, useSceneAttributes, useStageScene } from '../state/stage-scene.ts';
import styles from './compare.module.css';
import { freeMagnification, magnification, useStoryLayout } from './story-layout.ts';

interface SideTitleProps {
  readonly title: string;
  readonly onClose: () => void;
}

interface VerdictProps {
  /** The run shows the harm of a rule. Without a violation, that is delay or waste. */
  readonly isHarmed: boolean;
  /** Before a story's harm, a green verdict would seem to approve of the wrong decision. */
  readonly hasVerdict: boolean;
}

/** The paper allows these changes, so a run with one of them is still Raft. */
const PERMITTED_CHANGES: readonly ClusterSetup['change'][] = ['no-op-on-election', 'empty-heartbeats'];

/** `isNeutral`: the title's colour does not show which run keeps the rule. */
export function SideTitle({
  title,
  isHarmed,
  hasVerdict,
  isNeutral,
  onClose,
}: SideTitleProps & VerdictProps & { readonly isNeutral: boolean }): ReactNode {
  const setup = useSetup();
  return (
    <div className={styles.title} data-changed={!isNeutral && !followsRaft(setup) && !PERMITTED_CHANGES.includes(setup.change)}>
      <h2 title={title}>{title}</h2>
      <Verdict isHarmed={isHarmed} hasVerdict={hasVerdict} />
      <CloseButton title={title} onClose={onClose} />
    </div>
  );
}

export function Verdict({ isHarmed, hasVerdict }: VerdictProps): ReactNode {
  const text = useText();
  const { compare: words, screen } = text;
  const session = useSession();
  const property = useSessionState(({ cursor }) => mainViolation(session.frame(cursor).violations)?.property);
  if (!hasVerdict) return <span className={styles.verdict} />;
  const safe = isHarmed ? words.costly : words.safe;
  return (
    <span className={styles.verdict} data-violation={property !== undefined} data-harmed={isHarmed}>
      <Icon name={property === undefined && !isHarmed ? 'check' : 'alert'} size={16} />
      {property === undefined ? safe : screen.top.violated(propertyLabel(text, property))}
    </span>
  );
}

export function CloseButton({ title, onClose }: SideTitleProps): ReactNode {
  return (
    <Button kind="icon" label={useText().compare.close(title)} data-moves-run="" data-paper="no" data-closes="" onClick={onClose}>
      <Icon name="close" size={16} />
    </Button>
  );
}

interface SideStageProps {
  readonly open: OpenComparison;
  readonly side: Side;
  readonly view: StageView;
  readonly slideFactor?: number | undefined;
}

export function SideStage({ open, side, view, slideFactor }: SideStageProps): ReactNode {
  const layout = useStoryLayout(open);
  const session = useSession();
  const root = useCallback((element: HTMLElement | null) => stageRoot.set(session, { element }), [session]);
  const compared = useMemo(() => ({ open, side }), [open, side]);
  const [box, size] = useBox();
  useLayoutEffect(() => {
    if (side === 1) stageScene.set(session, { view });
  }, [session, side, view]);
  const hasSelection = (): boolean => side === 1 && session.store.getState().selection !== null;
  useEscape('selection', () => session.select(null), hasSelection);
  const { Body } = mainView(view.name);
  const { isLesson } = useStageScene();
  const nodes = useSessionState(({ cursor }) => session.frame(cursor).nodes.length);
  const freeScale = slideFactor === undefined || isLesson ? 1 : freeMagnification(nodes, size, slideFactor);
  const boardScale = layout === undefined ? freeScale : magnification(layout, size, slideFactor);
  const scale = Body === undefined ? boardScale : 1;
  const magnified = scale === 1 ? undefined : { width: `${100 / scale}%`, height: `${100 / scale}%`, transform: `scale(${scale})` };
  const picture = Body === undefined ? <Views isEditingLogs={false} /> : <Body />;
  return (
    <div {...useSceneAttributes()} ref={box} className={styles.frame} data-side={side}>
      <div ref={root} className={styles.stage} style={magnified}>
        <SideContext value={compared}>
          <StatusStrip hasPlot={Body === undefined} />
          <div className={styles.view}>{(layout === undefined || size.width > 0) && picture}</div>
        </SideContext>
      </div>
      <SelectionAnnouncer />
    </div>
  );
}
