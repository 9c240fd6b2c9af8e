/** A member moves to another node, step by step: each step is a button, and the one that is next says what it does. */

import { useState } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { begunMove, MOVE_STEPS, nextOfMove, type Region } from '../view/index.ts';
import styles from './regions.module.css';

/** `own`: the frame as the region sees it. */
export function Move({ region: { region, members }, own }: { readonly region: Region; readonly own: Frame }) {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  const [lastChoice, setChosen] = useState<readonly [from: NodeId, to: NodeId]>();
  const here = members.flatMap((member, at) => (member?.standing === 'member' ? [at + 1] : []));
  const free = members.flatMap((member, at) => (member === undefined || member.standing === 'gone' ? [at + 1] : []));
  const begun = begunMove(own);
  // After Undo, or in another run, the last choice may no longer be possible.
  const fits = (from: NodeId, to: NodeId): boolean =>
    (here.includes(from) && (free.includes(to) || to === begun?.to)) || (begun === undefined && nextOfMove(own, from, to) === undefined);
  const chosen = lastChoice !== undefined && fits(...lastChoice) ? lastChoice : undefined;
  const to = begun?.to ?? chosen?.[1] ?? free[0] ?? 0;
  const others = here.filter((node) => node !== to);
  const from = begun?.from ?? chosen?.[0] ?? others.at(-1) ?? 0;
  const next = from > 0 && to > 0 ? nextOfMove(own, from, to) : undefined;
  const at = next === undefined ? MOVE_STEPS.length : MOVE_STEPS.indexOf(next.step);
  const isIdle = chosen === undefined && begun === undefined;
  if (isIdle && free.length === 0) return null;
  const pick = (nodes: readonly NodeId[], value: NodeId, label: string, isFixed: boolean, choose: (node: NodeId) => void) => (
    <label>
      {label}{' '}
      <select value={value} disabled={isFixed || next === undefined} onChange={(event) => choose(Number(event.currentTarget.value))}>
        {[...new Set([...nodes, value])]
          .sort((a, b) => a - b)
          .map((node) => (
            <option key={node}>{node}</option>
          ))}
      </select>
    </label>
  );
  const go = () => {
    setChosen([from, to]);
    // The steps of a move belong to one region, which must stay in the panel.
    session.chooseRegion(region);
    if (next?.command !== undefined) void giveCommand(session, next.command);
  };
  return (
    <section aria-label={words.move(region)}>
      <div className={styles.split}>
        {pick(others, from, words.moveFrom(region), begun?.from !== undefined, (node) => setChosen([node, to]))}
        {pick(free, to, words.moveTo, begun !== undefined, (node) => setChosen([from, node]))}
        {next === undefined ? (
          <Button onClick={() => setChosen(undefined)}>{words.moveAnother}</Button>
        ) : (
          <Button disabled={next.command === undefined} onClick={go}>
            {words.moveStep[next.step](from, to)}
          </Button>
        )}
      </div>
      {!isIdle && (
        <ol className={styles.steps}>
          {MOVE_STEPS.map((step, place) => (
            <li key={step} data-done={place < at} aria-current={place === at ? 'step' : undefined}>
              {place < at ? '✓ ' : ''}
              {words.moveSteps[step]}
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
