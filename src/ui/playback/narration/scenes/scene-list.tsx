/** The scenes of the open run: first the scenario's, and then those of the user's commands. A row leads to its scene. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { sceneRows } from '#view/narrator';
import type { CommandScene } from '#view/narrator/range';
import { runToLastScene, runToScene } from '../../../actions/time/scenes.ts';
import { Button } from '../../../controls/button.tsx';
import { useScenario } from '../../../files/use-scenario.ts';
import { useFrame, useSession, useSessionState, useText } from '../../../session-context.tsx';
import { authoredScenesOf, ownScenesOf, reachedStep, useScenePlace } from '../../../state/scenes/own-scenes.ts';
import { narratedRun } from '../../../state/steps/step.ts';
import { useRevealStage } from './list-over-stage.ts';
import styles from './scene-list.module.css';

/** A run can have thousands of scenes, so they are listed in pages of this size. */
const PAGE = 50;

export function SceneList(): ReactNode {
  const session = useSession();
  const { present, layout } = useText();
  const { title } = useScenario();
  const { place, of } = useScenePlace(useFrame().number);
  const authored = authoredScenesOf(session);
  const ofScenario = (
    <ol>
      {authored.map(({ frame, name }, position) => (
        <Row key={frame} first={position + 1} current={place} onChoose={() => runToScene(session, frame)}>
          <strong>{name || present.unnamed(frame)}</strong>
        </Row>
      ))}
    </ol>
  );
  const isFolded = of > authored.length && authored.length > 1;
  return (
    <nav className={styles.list} aria-label={layout.tabs.outcome}>
      {isFolded ? (
        <details open={place <= authored.length}>
          <summary className={styles.row}>
            <small>{`1–${authored.length}`}</small> <span>{title}</span>
          </summary>
          {ofScenario}
        </details>
      ) : (
        ofScenario
      )}
      {of > authored.length && <OwnScenes offset={authored.length} current={place} />}
    </nav>
  );
}

/** `offset` is the number of the scenario's scenes, and `current` the number of the scene that is shown. */
function OwnScenes({ offset, current }: { readonly offset: number; readonly current: number }): ReactNode {
  const session = useSession();
  const text = useText();
  const scenes = ownScenesOf(session);
  const count = scenes?.all().length ?? 0;
  const [chosen, choose] = useState<{ readonly start: number; readonly current: number }>();
  const isChosen = chosen?.current === current && chosen.start < count;
  const start = isChosen ? chosen.start : PAGE * Math.floor(Math.max(0, current - offset - 1) / PAGE);
  const firstUnreached = reachedStep.useValue(({ step }) => ownScenesOf(session)?.after(step));
  const lastStep = useSessionState(() => scenes?.stepOf(scenes.all().at(-1) as CommandScene));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rows also change when a scene is added, settles or is reached.
  const rows = useMemo(
    () => sceneRows(narratedRun(session), scenes?.all().slice(start, start + PAGE) ?? [], reachedStep.get(session).step, text),
    [session, scenes, start, text, count, firstUnreached, lastStep],
  );
  const pageButton = (from: number): ReactNode => (
    <Button onClick={() => choose({ start: from, current })}>
      {text.scenes.range(offset + from + 1, offset + Math.min(count, from + PAGE))}
    </Button>
  );
  return (
    <>
      {start > 0 && pageButton(start - PAGE)}
      <ol>
        {rows.map(({ first, last, step, commands, result }) => (
          <Row
            key={first.start}
            first={offset + first.position + 1}
            last={offset + last.position + 1}
            current={current}
            content={commands + result?.headline}
            onChoose={() => (step === undefined ? runToLastScene(session) : runToScene(session, step))}
          >
            <span>{commands}</span> {result && <strong>{text.screen.sentences([result.headline, result.furtherNews ?? []].flat())}</strong>}
          </Row>
        ))}
      </ol>
      {start + PAGE < count && pageButton(start + PAGE)}
    </>
  );
}

interface RowProps {
  /** The numbers of the row's scenes, from 1. */
  readonly first: number;
  readonly last?: number;
  readonly current: number;
  /** The current row is scrolled into sight again when this changes. */
  readonly content?: string;
  readonly onChoose: () => Promise<void>;
  readonly children: ReactNode;
}

function Row({ first, last = first, current, content, onChoose, children }: RowProps): ReactNode {
  const item = useRef<HTMLLIElement>(null);
  const revealStage = useRevealStage();
  const choose = (): void => {
    revealStage();
    void onChoose();
  };
  const isCurrent = first <= current && current <= last;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the row grows with its content.
  useEffect(() => {
    if (isCurrent) item.current?.scrollIntoView({ block: 'nearest' });
  }, [isCurrent, content]);
  return (
    <li ref={item}>
      <button type="button" className={styles.row} aria-current={isCurrent && 'step'} data-moves-run="" onClick={choose}>
        <small>{first === last ? first : `${first}–${last}`}</small> {children}
      </button>
    </li>
  );
}
