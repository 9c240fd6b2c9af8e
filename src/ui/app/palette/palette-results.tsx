/** The actions that match what is typed in the palette, with their keys. */

import { type ComponentType, type ReactNode, useEffect, useMemo, useState } from 'react';
import type { Session } from '#session';
import type { Catalogue } from '#view/text';
import { actionStatus, isEnabled, runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { useWrittenKey } from '../../actions/keys/bindings.ts';
import type { ActionId } from '../../actions/shortcuts.ts';
import { fullAnswersTo } from '../../course/search/answers.ts';
import { canOpenAnswer, openAnswer } from '../../course/search/open-answer.ts';
import type { SearchEntry } from '../../feature.ts';
import { features } from '../../installed-features.ts';
import { useSession, useText } from '../../session-context.tsx';
import { allowsComparison, openedLesson } from '../../state/open-lesson.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { allActions } from './all-actions.ts';
import { type Matchable, matches } from './matches.ts';
import styles from './palette.module.css';
import type { PaletteQuery } from './palette.tsx';

interface Row extends Matchable {
  readonly id: ActionId | undefined;
  /** Undefined if the action is disabled. */
  readonly run: (() => void) | undefined;
}

interface PaletteResultsProps {
  readonly query: PaletteQuery;
  /** Receives the element id of the highlighted row. */
  readonly onActiveChange: (id: string | undefined) => void;
  /** Receives the effect of the chosen row; undefined if there is no such row, or it is disabled. */
  readonly onChoose: (run: (() => void) | undefined) => void;
}

/** Waits for the features' search entries, so that an early Enter finds them too. */
export async function loadPaletteResults(): Promise<ComponentType<PaletteResultsProps>> {
  const entries = (await Promise.all(features().all.map(({ searchEntries }) => searchEntries?.() ?? []))).flat();
  return (props) => <PaletteResults {...props} entries={entries} />;
}

function PaletteResults({
  query,
  entries,
  onActiveChange,
  onChoose,
}: PaletteResultsProps & { readonly entries: readonly SearchEntry[] }): ReactNode {
  const session = useSession();
  const text = useText();
  const { palette } = text;
  const keyOf = useWrittenKey();
  // The rows describe the moment at which the list appeared, so that they keep their places during playback.
  const [rows] = useState(() => rowsOf(session, text, entries));
  const found = useMemo(() => {
    const named = matches(rows, query.text, text.top.synonyms);
    const answers = answerRows(session, text, query.text).filter((answer) => !named.some(({ name }) => name === answer.name));
    return [...named, ...answers];
  }, [rows, query.text, session, text]);
  const active = ((query.moves % found.length) + found.length) % found.length;
  const activeId = found.length === 0 ? undefined : `command-${active}`;
  useEffect(() => {
    onActiveChange(activeId);
    if (activeId !== undefined) document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [activeId, onActiveChange]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each Enter is handled once.
  useEffect(() => {
    if (query.isSubmitted) onChoose(found[active]?.run);
  }, [query.isSubmitted]);
  return (
    <>
      <div id="commands" className={styles.list} role="listbox" aria-label={palette.title}>
        {found.map(({ name, detail, id, run }, i) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: Enter in the text field runs the highlighted row.
          // biome-ignore lint/a11y/useFocusableInteractive: the text field keeps the focus and names the highlighted row.
          <div
            key={name}
            id={`command-${i}`}
            className={styles.command}
            role="option"
            aria-selected={i === active}
            aria-disabled={run === undefined}
            onClick={() => onChoose(run)}
          >
            <span>
              {name}
              {detail !== undefined && <small className={styles.detail}> {detail}</small>}
            </span>
            {id !== undefined && keyOf(id) !== '' && <kbd>{keyOf(id)}</kbd>}
          </div>
        ))}
      </div>
      <p className={styles.count} role="status">
        {found.length === 0 ? palette.nothing : palette.count(found.length)}
      </p>
    </>
  );
}

/** The results of the shared search, named like the palette's own rows. They could give away the answer of a challenge. */
function answerRows(session: Session, text: Catalogue, typed: string): readonly Row[] {
  if (!allowsComparison(openedLesson())) return [];
  const { compare, palette } = text;
  const names = {
    rule: compare.whyRule,
    scenario: palette.scenario,
    misconception: compare.found.misconception,
    section: (title: string) => title,
  };
  return fullAnswersTo(typed, text)
    .filter(canOpenAnswer)
    .map((answer) => {
      const run = (): void => void openAnswer(session, text, answer);
      return { name: names[answer.kind](answer.title), more: '', detail: answer.about, aliases: [], id: undefined, run };
    });
}

/** Enabled rows come first, so that they win among equally good matches. */
function rowsOf(session: Session, text: Catalogue, entries: readonly SearchEntry[]): readonly Row[] {
  const rows = allActions(text, actionContext(session).frame, entries).flatMap(({ action, id, node, detail, aliases = [] }) => {
    const context = actionContext(session, node);
    if (stageScene.get(session).challengeRule !== null && actionStatus(action, context) === 'forbidden') return [];
    const name = node === undefined ? action.label(text) : text.top.command.node(node, (action.menuLabel ?? action.label)(text, context));
    const run = isEnabled(action, context) ? () => runAction(action, node === undefined ? actionContext(session) : context) : undefined;
    return { name, more: action.keywords?.(text) ?? '', detail, aliases, id, run };
  });
  return rows.toSorted((a, b) => Number(a.run === undefined) - Number(b.run === undefined));
}
