/** One run of a comparison: its title with its safety verdict, and its picture. */

import { type ReactNode, useCallback, useLayoutEffect, useMemo } from 'react';
import type { StageView } from '#scenario';
import { type ClusterSetup, followsRaft, type MessageId, mapPair, type Side } from '#sim';
import { decisionMarks, harmMarks } from '#view/compare';
import { type Mark, mainViolation } from '#view/step';
import { Button } from '../controls/button.tsx';
import { useEscape } from '../controls/escape-stack.ts';
import { Icon } from '../controls/icon.tsx';
import { useBox } from '../controls/use-box.ts';
import { useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { SelectionAnnouncer } from '../stage/ring/selection-announcer.tsx';
import { mainView } from '../stage/views/view-list.ts';
import { Views } from '../stage/views.tsx';
import { cursorOf, type OpenComparison, runWithoutScenes, SideContext, type SideMarks, stageRoot } from '../state/comparison.ts';
import { stageScene, useSceneAttributes } from '../state/stage-scene.ts';
import styles from './compare.module.css';
import { magnification, type StoryLayout, storyLayout } from './story-layout.ts';
import type { Position } from './use-position.ts';

interface SideTitleProps {
  readonly title: string;
  readonly onClose: () => void;
}

interface VerdictProps {
  /** The run shows the harm of a rule. Without a violation, that is delay or waste. */
  readonly isHarmed: boolean;
}

/** The paper allows these changes, so a run with one of them is still Raft. */
const PERMITTED_CHANGES: readonly ClusterSetup['change'][] = ['no-op-on-election', 'empty-heartbeats'];

export function SideTitle({ title, isHarmed, onClose }: SideTitleProps & VerdictProps): ReactNode {
  const setup = useSetup();
  return (
    <div className={styles.title} data-changed={!followsRaft(setup) && !PERMITTED_CHANGES.includes(setup.change)}>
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

export function SideStage(props: SideStageProps): ReactNode {
  const { side, view, position } = props;
  const layout = useStoryLayout(props.open);
  const session = useSession();
  const root = useCallback((element: HTMLElement | null) => stageRoot.set(session, { element }), [session]);
  const marks = useSideMarks(props, layout);
  const [box, size] = useBox();
  useLayoutEffect(() => {
    if (side === 1) stageScene.set(session, { view });
  }, [session, side, view]);
  const hasSelection = (): boolean => side === 1 && session.store.getState().selection !== null;
  useEscape('selection', () => session.select(null), hasSelection);
  const { Body } = mainView(view.name);
  const scale = layout === undefined || Body !== undefined ? 1 : magnification(layout, size, position.story?.isShared === true);
  const magnified = scale === 1 ? undefined : { width: `${100 / scale}%`, height: `${100 / scale}%`, transform: `scale(${scale})` };
  const picture = Body === undefined ? <Views isEditingLogs={false} /> : <Body />;
  return (
    <div {...useSceneAttributes()} ref={box} className={styles.frame} data-side={side}>
      <div ref={root} className={styles.stage} style={magnified}>
        <SideContext value={marks}>{(layout === undefined || size.width > 0) && picture}</SideContext>
      </div>
      <SelectionAnnouncer />
    </div>
  );
}

/** Returns undefined in a comparison without a story. */
function useStoryLayout({ rule, story, storyRuns }: OpenComparison): StoryLayout | undefined {
  const text = useText();
  return useMemo(() => story && rule && storyRuns && storyLayout(rule, story, storyRuns, text), [rule, story, storyRuns, text]);
}

function useSideMarks({ open, side, position }: SideStageProps, layout: StoryLayout | undefined): SideMarks {
  const { sides, difference, harm, outcome, story } = position;
  const cursor = sides && cursorOf(open.comparison.sessions[side]);
  const step = sides?.[side].hasMarks ? sides[side].step : 0;
  const scene = story?.scene;
  const node = harm?.subject.node ?? scene?.node ?? difference?.node ?? 0;
  const hasOutcome = outcome !== undefined;
  return useMemo(() => {
    const runs = mapPair(open.comparison.sessions, runWithoutScenes);
    const chooseMarks = (own: readonly Mark[]): readonly Mark[] => {
      const marks = scene === undefined ? own : own.filter((mark) => !distracts(mark, open, layout));
      if (harm !== undefined) return harmMarks(runs, harm.frames, side, harm.subject, marks);
      return scene?.kind === 'decision' ? decisionMarks(runs, scene.frames, side, node, marks) : marks.filter(isOfState);
    };
    const harmIndexes = harm?.subject.index === undefined ? undefined : [harm.subject.index];
    return {
      ...{ open, side, cursor, step, node },
      picture: layout,
      isAtResult: hasOutcome || scene !== undefined,
      isAboutState: hasOutcome || scene?.kind === 'situation',
      isBeforeDecision: scene?.kind === 'situation' || scene?.kind === 'question',
      askedMessage: scene?.kind === 'question' ? decidingMessage(open, side) : undefined,
      namedIndexes: (scene && layout?.named.get(scene)) ?? harmIndexes,
      atHarm: harm || scene ? chooseMarks : undefined,
    };
  }, [open, side, cursor, layout, hasOutcome, step, node, harm, scene]);
}

/** Returns the message whose delivery leads to the story's decision; undefined if a timeout or a command does. */
function decidingMessage({ story, storyRuns }: OpenComparison, side: Side): MessageId | undefined {
  const decision = story?.find(({ kind }) => kind === 'decision');
  if (decision === undefined || storyRuns === undefined) return undefined;
  const frames = storyRuns[side].frames.slice(0, decision.frames[side] + 1);
  const cause = frames.findLast(({ event }) => 'node' in event && event.node === decision.node && event.type !== 'stored')?.event;
  return cause?.type === 'deliver' ? cause.flight.id : undefined;
}

/** The leader's bookkeeping would distract from a rule that is not about it. */
function distracts(mark: Mark, { rule }: OpenComparison, layout: StoryLayout | undefined): boolean {
  if (mark.shape === 'tally' && mark.majority.of === 'copies') return layout?.columns === 0;
  const isProgress = mark.isProgress === true || (mark.shape === 'tag' && mark.column === 'state');
  return isProgress && !rule?.isAboutProgress;
}

/** Before the decision, a scene shows a state, without the event that came last or what will follow. */
function isOfState({ revealsAnswer, shape }: Mark): boolean {
  return !revealsAnswer && shape !== 'cause';
}
