/** One run of a comparison: its title with its safety verdict, and its picture. */

import { type ReactNode, useCallback, useLayoutEffect, useMemo } from 'react';
import type { RuleScene, StageView } from '#scenario';
import { followsRaft, mapPair, type Side } from '#sim';
import { harmMarks } from '#view/compare';
import { type Mark, mainViolation } from '#view/step';
import { Button } from '../controls/button.tsx';
import { useEscape } from '../controls/escape-stack.ts';
import { Icon } from '../controls/icon.tsx';
import { useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { SelectionAnnouncer } from '../stage/ring/selection-announcer.tsx';
import { mainView } from '../stage/views/view-list.ts';
import { Views } from '../stage/views.tsx';
import { type OpenComparison, runWithoutScenes, SideContext, stageRoot } from '../state/comparison.ts';
import { stageScene, useSceneAttributes } from '../state/stage-scene.ts';
import styles from './compare.module.css';
import type { Position } from './use-position.ts';

interface SideTitleProps {
  readonly title: string;
  readonly onClose: () => void;
}

interface VerdictProps {
  /** The run shows the harm of a rule. Without a violation, that is delay or waste. */
  readonly isHarmed: boolean;
}

export function SideTitle({ title, isHarmed, onClose }: SideTitleProps & VerdictProps): ReactNode {
  const setup = useSetup();
  return (
    <div className={styles.title} data-changed={!followsRaft(setup) && setup.change !== 'no-op-on-election'}>
      <h2 title={title}>{title}</h2>
      <Verdict isHarmed={isHarmed} />
      <CloseButton title={title} onClose={onClose} />
    </div>
  );
}

export function Verdict({ isHarmed }: VerdictProps): ReactNode {
  const { compare: words, screen } = useText();
  const session = useSession();
  const property = useSessionState(({ cursor }) => mainViolation(session.frame(cursor).violations)?.property);
  const safe = isHarmed ? words.costly : words.safe;
  return (
    <span className={styles.verdict} data-violation={property !== undefined} data-harmed={isHarmed}>
      <Icon name={property === undefined && !isHarmed ? 'check' : 'alert'} size={16} />
      {property === undefined ? safe : screen.top.violated(screen.property[property])}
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
  readonly position: Position;
}

export function SideStage({ open, side, view, position: { sides, difference, harm, outcome, story } }: SideStageProps): ReactNode {
  const session = useSession();
  const root = useCallback((element: HTMLElement | null) => stageRoot.set(session, { element }), [session]);
  const step = sides?.[side].hasMarks ? sides[side].step : 0;
  const scene = story?.scene;
  const node = harm?.subject.node ?? scene?.node ?? difference?.node ?? 0;
  const isAtResult = outcome !== undefined || scene !== undefined;
  const marks = useMemo(() => {
    const runs = mapPair(open.comparison.sessions, runWithoutScenes);
    const atHarm = harm && ((own: readonly Mark[]): readonly Mark[] => harmMarks(runs, harm.frames, side, harm.subject, own));
    return {
      open,
      side,
      isAtResult,
      step,
      node,
      harmIndex: harm?.subject.index,
      atHarm: atHarm ?? (scene && ((own: readonly Mark[]): readonly Mark[] => sceneMarks(scene, own))),
    };
  }, [open, side, isAtResult, step, node, harm, scene]);
  useLayoutEffect(() => {
    if (side === 1) stageScene.set(session, { view });
  }, [session, side, view]);
  const hasSelection = (): boolean => side === 1 && session.store.getState().selection !== null;
  useEscape('selection', () => session.select(null), hasSelection);
  const { Body } = mainView(view.name);
  return (
    <div {...useSceneAttributes()} ref={root} className={styles.stage} data-side={side}>
      <SideContext value={marks}>{Body === undefined ? <Views isEditingLogs={false} /> : <Body />}</SideContext>
      <SelectionAnnouncer />
    </div>
  );
}

/** Before the decision, a scene shows a state, without the event that came last or what will follow. */
function sceneMarks({ kind }: RuleScene, marks: readonly Mark[]): readonly Mark[] {
  return kind === 'decision' ? marks : marks.filter(({ revealsAnswer, shape }) => !revealsAnswer && shape !== 'cause');
}
