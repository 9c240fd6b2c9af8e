/** Asks what the second run should change. A few changes are in sight, and the rest open on request. */
import { type FormEvent, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { comparisonLimit, readVersus } from '#scenario';
import type { Branch } from '#session';
import { fileProblemText } from '#view/export';
import { Button } from '../controls/button.tsx';
import { Dialog } from '../controls/dialog.tsx';
import { MenuItem } from '../controls/menu.tsx';
import type { DialogProps } from '../feature.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { useAllowsComparison } from '../state/comparison.ts';
import { branchName } from '../time/branch-name.ts';
import { CompareDialog } from '../time/compare-dialog.tsx';
import styles from './choice-dialog.module.css';
import { type Choice, type ChoiceGroup, choicesFor, matchingChoices } from './choices.ts';
import { canShowBranch, compareWithBranch, openComparison } from './open.ts';

const GROUPS: readonly ChoiceGroup[] = ['restore', 'rules', 'options', 'history'];
const COMMON_BRANCHES = 2;

/** `part` is the position of a branch that the user has already chosen. */
export function ChoiceDialog({ part, onClose }: DialogProps): ReactNode {
  const session = useSession();
  const [branch, setBranch] = useState(part === undefined ? undefined : session.branches()[Number(part)]);
  const isAllowed = useAllowsComparison();
  if (branch === undefined || !isAllowed) return <Choices onBranch={setBranch} onClose={onClose} />;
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

function Choices({ onBranch, onClose }: { readonly onBranch: (branch: Branch) => void; readonly onClose: () => void }): ReactNode {
  const session = useSession();
  const text = useText();
  const words = text.compare;
  const scenario = useSessionState(() => session.scenario());
  const branches = useSessionState(() => session.branches());
  const isComparing = useSessionState(({ versus }) => versus !== null);
  const isAllowed = useAllowsComparison();
  const limit = comparisonLimit(scenario.cluster, scenario.acts);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choices depend on the session's scenario.
  const choices = useMemo(() => (limit === undefined ? choicesFor(text, session) : []), [text, session, scenario, limit]);
  const [showsAll, setShowsAll] = useState(false);
  const [query, setQuery] = useState('');
  const listed = showsAll ? matchingChoices(text, choices, query) : choices.filter(({ isCommon }) => isCommon);
  const choose = (choice: Pick<Choice, 'versus' | 'source'>): void => {
    onClose();
    void openComparison(session, text, choice);
  };
  const branchItems = branches
    .slice(0, showsAll || limit !== undefined ? undefined : COMMON_BRANCHES)
    .map((branch) => (
      <MenuItem
        key={branchName(text, session, branch)}
        title={words.otherBranch}
        about={branchName(text, session, branch)}
        onClick={() => onBranch(branch)}
      />
    ));
  const itemsOf = (group: ChoiceGroup): readonly ReactNode[] => [
    ...listed
      .filter((choice) => choice.group === group)
      .map((choice) => <MenuItem key={choice.versus} title={choice.title} about={choice.about} onClick={() => choose(choice)} />),
    ...(group === 'history' && query === '' ? branchItems : []),
  ];
  const refusal = isAllowed ? limit && words.limits[limit] : words.unavailable;
  return (
    <Dialog title={words.title} onClose={onClose} className={styles.dialog}>
      <p className={styles.hint}>
        {refusal === undefined ? words.hint : [refusal, isAllowed && branches.length > 0 && words.table].filter(Boolean).join(' ')}
      </p>
      {showsAll && <Filter query={query} hasMatches={listed.length > 0} onChange={setQuery} />}
      <div className={styles.groups} data-all={showsAll}>
        {isAllowed && GROUPS.map((group) => <Group key={group} name={group} items={itemsOf(group)} />)}
      </div>
      {showsAll && <OwnOptions onChoose={(versus) => choose({ versus })} />}
      <div className={styles.footer}>
        {refusal === undefined && !showsAll && <Button onClick={() => setShowsAll(true)}>{words.showAll}</Button>}
        {isComparing && <StopButton onClose={onClose} />}
      </div>
    </Dialog>
  );
}

interface FilterProps {
  readonly query: string;
  readonly hasMatches: boolean;
  readonly onChange: (query: string) => void;
}

function Filter({ query, hasMatches, onChange }: FilterProps): ReactNode {
  const { compare, storedWork } = useText();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // On a phone, the focus would raise the keyboard over the list.
    if (matchMedia('(pointer: fine)').matches) input.current?.focus();
  }, []);
  return (
    <div className={styles.filter}>
      <input
        ref={input}
        type="search"
        aria-label={compare.filter}
        placeholder={compare.filter}
        value={query}
        onChange={({ target }) => onChange(target.value)}
      />
      <p role="status">{!hasMatches && storedWork.editing.noMatch}</p>
    </div>
  );
}

function Group({ name, items }: { readonly name: ChoiceGroup; readonly items: readonly ReactNode[] }): ReactNode {
  const { groups } = useText().compare;
  if (items.length === 0) return null;
  return (
    <section data-group={name} aria-label={groups[name]}>
      <h3>{groups[name]}</h3>
      <div>{items}</div>
    </section>
  );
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
