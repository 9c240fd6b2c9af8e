/** Tells a rule's story within a page, in sessions of its own. */
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { type CatalogueRule, ruleAddress } from '#scenario';
import { openEmbeddedSession, type Session } from '#session';
import { features } from '../installed-features.ts';
import { StorySteps } from '../playback/timeline/story-steps.tsx';
import { SessionContext, useText } from '../session-context.tsx';
import { useComparison } from '../state/comparison.ts';
import styles from './compare.module.css';
import { ComparedStage } from './compared-stage.tsx';
import { comparisonFor } from './controller.ts';
import { ComparisonLoader } from './loader.tsx';

interface StoryPlayerProps {
  readonly rule: CatalogueRule;
  /** Stands at the start of the row with Back and Next. */
  readonly link?: ReactNode;
  /** Shown until the story has opened, and if it cannot be loaded. */
  readonly fallback?: ReactNode;
}

/** Fills its parent, which must have a height. It begins with the situation. */
export function StoryPlayer({ rule, link, fallback }: StoryPlayerProps): ReactNode {
  const session = useStorySession(rule);
  if (session === undefined) return fallback;
  return (
    <SessionContext value={session}>
      <ComparisonLoader />
      <Story link={link} />
    </SessionContext>
  );
}

function Story({ link }: Pick<StoryPlayerProps, 'link'>): ReactNode {
  const open = useComparison();
  if (open === undefined) return null;
  return (
    <div className={styles.player}>
      <ComparedStage open={open} hasWords isFigure />
      <div className={styles.playerControls}>
        {link}
        <StorySteps open={open} />
      </div>
    </div>
  );
}

/** Returns undefined until the story shows its situation. */
function useStorySession(rule: CatalogueRule): Session | undefined {
  const text = useText();
  const [opened, setOpened] = useState<{ readonly rule: CatalogueRule; readonly session: Session }>();
  const showSituation = useEffectEvent(async (session: Session): Promise<boolean> => {
    await session.idle();
    const comparison = await comparisonFor(session, text).catch(() => undefined);
    await comparison?.showStart();
    return comparison?.scene() !== undefined;
  });
  useEffect(() => {
    const address = { read: () => ruleAddress(rule), write: () => {}, push: () => {}, onChange: () => () => {} };
    const session = openEmbeddedSession(features().loadProgram, address);
    let isWanted = true;
    void showSituation(session).then((isOpen) => isOpen && isWanted && setOpened({ rule, session }));
    return () => {
      isWanted = false;
      session.dispose();
    };
  }, [rule]);
  return opened?.rule === rule ? opened.session : undefined;
}
