/** The first dialog of Compare: the catalogue of rules, and beside it the changes to the open run. */

import { type FormEvent, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { type CatalogueRule, comparisonLimit, RULE_CATALOGUE, RULE_GROUPS, readVersus } from '#scenario';
import type { Branch, Session } from '#session';
import { fileProblemText } from '#view/export';
import type { Catalogue } from '#view/text';
import { Button } from '../controls/button.tsx';
import { Dialog } from '../controls/dialog.tsx';
import { MenuItem } from '../controls/menu.tsx';
import type { DialogProps } from '../feature.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { useAllowsComparison } from '../state/open-lesson.ts';
import { branchName } from './branches/branch-name.ts';
import { CompareDialog } from './branches/compare-dialog.tsx';
import styles from './choice-dialog.module.css';
import { matchingChoices } from './choice-search.ts';
import { type ChoiceGroup, choicesFor } from './choices.ts';
import { canShowBranch, compareWithBranch, openComparison } from './open.ts';
import { openRule } from './open-rule.ts';

const GROUPS: readonly ChoiceGroup[] = ['restore', 'history', 'options', 'rules'];
const COMMON_BRANCHES = 2;

interface Result {
  readonly title: string;
  readonly about?: string;
  readonly open: () => Promise<void>;
}

interface Results {
  readonly items: readonly Result[];
  /** No result matches the whole query. */
  readonly isPartial: boolean;
}

export type Search = (query: string, session: Session, text: Catalogue) => Results;

/** `part` is the position of a branch that the user has already chosen. */
export function ChoiceDialog({ part, onClose, search }: DialogProps & { readonly search: Search }): ReactNode {
  const session = useSession();
  const [branch, setBranch] = useState(part === undefined ? undefined : session.branches()[Number(part)]);
  const isAllowed = useAllowsComparison();
  if (!isAllowed) return <Refusal onClose={onClose} />;
  if (branch === undefined) return <Choices search={search} onBranch={setBranch} onClose={onClose} />;
  return canShowBranch(session, branch) ? (
    <OpenBranch branch={branch} onClose={onClose} />
  ) : (
    <CompareDialog branch={branch} onClose={onClose} />
  );
}

function OpenBranch({ branch, onClose }: { readonly branch: Branch; readonly onClose: () => void }): null {
  const session = useSession();
  const text = useText();
  // biome-ignore lint/correctness/useExhaustiveDependencies: closing the dialog unmounts this component.
  useEffect(() => {
    onClose();
    void compareWithBranch(session, text, branch);
  }, []);
  return null;
}

function Refusal({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { compare: words } = useText();
  return (
    <Dialog title={words.title} onClose={onClose}>
      <p>{words.unavailable}</p>
    </Dialog>
  );
}

interface ChoicesProps {
  readonly onBranch: (branch: Branch) => void;
  readonly onClose: () => void;
}

function Choices({ onBranch, onClose, search }: ChoicesProps & { readonly search: Search }): ReactNode {
  const session = useSession();
  const text = useText();
  const { compare: words, storedWork, language } = text;
  const { screen, parameters } = useRoute();
  const isTextSlide = parameters.from === 'lecture';
  const [showsAll, setShowsAll] = useState(false);
  const [typed, setTyped] = useState('');
  const query = typed.trim();
  const found = useMemo(() => (query === '' ? undefined : search(query, session, text)), [search, query, session, text]);
  const choose = (result: Result | undefined): void => {
    if (result === undefined) return;
    onClose();
    void result.open();
  };
  const resultItem = (result: Result): ReactNode => (
    <MenuItem key={result.title} title={result.title} about={result.about} onClick={() => choose(result)} />
  );
  const itemOf = (rule: CatalogueRule): ReactNode =>
    resultItem({ title: rule[language].title, open: () => openRule(session, text, rule, screen === 'present' ? 'situation' : 'harm') });
  return (
    <Dialog title={showsAll ? words.changeRun : words.why} onClose={onClose} className={styles.dialog}>
      <SearchField query={typed} onChange={setTyped} onSubmit={() => showsAll || choose(found?.items[0])} />
      <div className={styles.parts} data-all={showsAll}>
        {!showsAll && (
          <div className={styles.rules} data-found={found !== undefined}>
            <p role="status">{found?.items.length === 0 ? storedWork.editing.noMatch : found?.isPartial && words.partialMatch}</p>
            {found?.items.map(resultItem) ??
              RULE_GROUPS.map((name) => (
                <Group key={name} title={words.ruleGroups[name]} items={RULE_CATALOGUE.filter(({ group }) => group === name).map(itemOf)} />
              ))}
          </div>
        )}
        {!isTextSlide && (
          <RunChanges query={query} showsAll={showsAll} onShowAll={() => setShowsAll(true)} onBranch={onBranch} onClose={onClose} />
        )}
      </div>
    </Dialog>
  );
}

interface RunChangesProps extends ChoicesProps {
  readonly query: string;
  readonly showsAll: boolean;
  readonly onShowAll: () => void;
}

/** A few changes are in sight. The rest open on request, or are found by the search. */
function RunChanges({ query, showsAll, onShowAll, onBranch, onClose }: RunChangesProps): ReactNode {
  const session = useSession();
  const text = useText();
  const words = text.compare;
  const scenario = useSessionState(() => session.scenario());
  const branches = useSessionState(() => session.branches());
  const isComparing = useSessionState(({ versus }) => versus !== null);
  const limit = comparisonLimit(scenario.cluster, scenario.acts);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choices depend on the session's scenario.
  const choices = useMemo(() => (limit === undefined ? choicesFor(text, session) : []), [text, session, scenario, limit]);
  const listed = showsAll || query !== '' ? matchingChoices(text, choices, query) : choices.filter(({ isCommon }) => isCommon);
  const choose = (versus: string): void => {
    onClose();
    void openComparison(session, text, versus);
  };
  const branchItems = branches.slice(0, showsAll || limit !== undefined ? undefined : COMMON_BRANCHES).map((branch) => {
    const name = branchName(text, session, branch);
    return <MenuItem key={name} title={words.otherBranch} about={name} onClick={() => onBranch(branch)} />;
  });
  const itemsOf = (group: ChoiceGroup): readonly ReactNode[] => [
    ...listed
      .filter((choice) => choice.group === group)
      .map(({ versus, title, about }) => <MenuItem key={versus} title={title} about={about} onClick={() => choose(versus)} />),
    ...(group === 'history' && query === '' ? branchItems : []),
    ...(group === 'options' && showsAll ? [<TimingItem key="timing" onClose={onClose} />] : []),
  ];
  return (
    <section className={styles.changes} aria-label={words.changeRun}>
      {!showsAll && <h3>{words.changeRun}</h3>}
      {limit && <p className={styles.hint}>{[words.limits[limit], branches.length > 0 && words.table].filter(Boolean).join(' ')}</p>}
      {showsAll ? GROUPS.map((group) => <Group key={group} title={words.groups[group]} items={itemsOf(group)} />) : GROUPS.map(itemsOf)}
      {showsAll && <p role="status">{listed.length === 0 && text.storedWork.editing.noMatch}</p>}
      {showsAll && <OwnOptions onChoose={choose} />}
      {!showsAll && limit === undefined && <MenuItem title={words.showAll} onClick={onShowAll} />}
      {isComparing && <StopButton onClose={onClose} />}
    </section>
  );
}

interface SearchFieldProps {
  readonly query: string;
  readonly onChange: (query: string) => void;
  readonly onSubmit: () => void;
}

function SearchField({ query, onChange, onSubmit }: SearchFieldProps): ReactNode {
  const { compare } = useText();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // On a phone, the focus would raise the keyboard over the list.
    if (matchMedia('(pointer: fine)').matches) input.current?.focus();
  }, []);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onSubmit();
  };
  return (
    <form className={styles.search} onSubmit={submit}>
      <input
        ref={input}
        type="search"
        aria-label={compare.filter}
        placeholder={compare.searchExamples}
        value={query}
        onChange={({ target }) => onChange(target.value)}
      />
    </form>
  );
}

function Group({ title, items }: { readonly title: string; readonly items: readonly ReactNode[] }): ReactNode {
  if (items.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <div>{items}</div>
    </section>
  );
}

function TimingItem({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { timing: words } = useText().compare;
  const openExperiments = (): void => {
    onClose();
    navigate({ screen: 'experiment' });
  };
  return <MenuItem title={words.title} about={words.about} onClick={openExperiments} />;
}

function StopButton({ onClose }: { readonly onClose: () => void }): ReactNode {
  const session = useSession();
  const stop = (): void => {
    onClose();
    void session.setVersus(null);
  };
  return <Button onClick={stop}>{useText().compare.stop}</Button>;
}

function OwnOptions({ onChoose }: { readonly onChoose: (versus: string) => void }): ReactNode {
  const session = useSession();
  const text = useText();
  const { own: words } = text.compare;
  const id = useId();
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const read = readVersus(typed, session.scenario());
    if (read.ok) onChoose(typed.trim());
    else setProblem(fileProblemText(text, read.problem));
  };
  return (
    <form className={styles.own} onSubmit={submit}>
      <label htmlFor={id}>{words.label}</label>
      <input
        id={id}
        value={typed}
        placeholder={words.example}
        spellCheck={false}
        autoCapitalize="off"
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button type="submit">{words.submit}</Button>
      <p role="alert">{problem}</p>
    </form>
  );
}
