/** Tells a rule's story within a page, in sessions of its own. */
import { type ReactNode, type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { type CatalogueRule, type RuleScene, ruleAddress } from '#scenario';
import { openEmbeddedSession, type Session } from '#session';
import { turnStory } from '../actions/time/story.ts';
import { arrowDirection } from '../controls/arrow-direction.ts';
import { features } from '../installed-features.ts';
import { StorySteps } from '../playback/timeline/story-steps.tsx';
import { SessionContext, useText } from '../session-context.tsx';
import { storyOf, useComparison } from '../state/comparison/comparison.ts';
import styles from './compare.module.css';
import { ComparedStage } from './compared-stage.tsx';
import { comparisonFor } from './controller.ts';
import { ComparisonLoader } from './loader.tsx';

interface StoryPlayerProps {
  readonly rule: CatalogueRule;
  /** Stands at the start of the row with Back and Next. */
  readonly link?: ReactNode;
  /** While the focus is in this element, ← and → turn the scenes. */
  readonly frame?: RefObject<HTMLElement | null>;
}

/** Fills its parent, which must have a height. It begins with the situation. The link is there while the story loads, and if it cannot. */
export function StoryPlayer({ rule, link, frame }: StoryPlayerProps): ReactNode {
  const session = useStorySession(rule);
  useArrowKeys(frame, session);
  return (
    <div className={styles.player}>
      {session && (
        <SessionContext value={session}>
          <ComparisonLoader />
          <Stages />
        </SessionContext>
      )}
      <div className={styles.playerControls}>
        {link}
        {session && (
          <SessionContext value={session}>
            <Steps />
          </SessionContext>
        )}
      </div>
    </div>
  );
}

function Stages(): ReactNode {
  const open = useComparison();
  return open && <ComparedStage open={open} hasWords isFigure />;
}

function Steps(): ReactNode {
  const open = useComparison();
  return open && <StorySteps open={open} />;
}

function useArrowKeys(frame: RefObject<HTMLElement | null> | undefined, session: Session | undefined): void {
  useEffect(() => {
    const element = frame?.current;
    if (!element || session === undefined) return undefined;
    const turn = (event: KeyboardEvent): void => {
      const direction = arrowDirection(event);
      if (direction === undefined) return;
      event.preventDefault();
      void turnStory(session, direction);
    };
    element.addEventListener('keydown', turn);
    return () => element.removeEventListener('keydown', turn);
  }, [frame, session]);
}

/** Returns undefined until the story shows its first scene. After a rule has covered the page, it returns to the scene that it had reached. */
function useStorySession(rule: CatalogueRule): Session | undefined {
  const text = useText();
  const [opened, setOpened] = useState<{ readonly rule: CatalogueRule; readonly session: Session }>();
  const reached = useRef<RuleScene['kind']>(undefined);
  const showScene = useEffectEvent(async (session: Session): Promise<boolean> => {
    await session.idle();
    const comparison = await comparisonFor(session, text).catch(() => undefined);
    await comparison?.showStart();
    reached.current ??= comparison?.scene()?.kind;
    while (comparison !== undefined && comparison.scene()?.kind !== reached.current && (await comparison.turnScene(1, false)));
    return comparison?.scene() !== undefined;
  });
  useEffect(() => {
    const address = { read: () => ruleAddress(rule), write: () => {}, push: () => {}, onChange: () => () => {} };
    const session = openEmbeddedSession(features().loadProgram, address);
    let isWanted = true;
    let isShown = false;
    void showScene(session).then((isOpen) => {
      isShown = isOpen && isWanted;
      if (isShown) setOpened({ rule, session });
    });
    return () => {
      const comparison = isShown ? storyOf(session)?.comparison : undefined;
      reached.current = (comparison?.destination() ?? comparison?.scene())?.kind ?? reached.current;
      isWanted = false;
      setOpened(undefined);
      session.dispose();
    };
  }, [rule]);
  return opened?.rule === rule ? opened.session : undefined;
}
