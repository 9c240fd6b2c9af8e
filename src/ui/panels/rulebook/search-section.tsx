/** Find me a counterexample: what to look for, how, under which rules; then how far it is, and what was found. */
import { type FormEvent, useEffect, useRef, useState } from 'react';
import type { BreakId } from '#raft';
import { brokenTitles, SEARCHED_BREAKS } from '#view/rulebook';
import type { Catalogue } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import { Choice, type Options } from './choice.tsx';
import styles from './rulebook.module.css';
import { ChanceFields, EveryFields, FIRST_CHANCE, FIRST_EVERY } from './search-fields.tsx';
import { SearchOutcome } from './search-outcome.tsx';
import { beginExploring, beginSearch, cancelSearch, useSearching } from './search-store.ts';

const HERE = 'here';
const SOUND = 'sound';

export function SearchSection() {
  const { search: words } = useText().rulebook;
  const order = useSearching((state) => state.order);
  const [open, setOpen] = useState(order !== undefined);
  const outcome = useRef<HTMLDivElement>(null);
  // A search can also begin at a rule further down.
  useEffect(() => {
    if (order === undefined) return;
    setOpen(true);
    requestAnimationFrame(() => outcome.current?.scrollIntoView({ block: 'center' }));
  }, [order]);
  return (
    <section className={styles.section} aria-labelledby="search-title">
      <h3 className={styles.title}>
        <button id="search-title" type="button" className={styles.fold} aria-expanded={open} onClick={() => setOpen(!open)}>
          <Icon name={open ? 'down' : 'forward'} size={14} />
          {words.title}
        </button>
      </h3>
      {open && <p className={styles.hint}>{words.intro}</p>}
      {open && <SearchForm />}
      <div ref={outcome}>{open && <SearchOutcome />}</div>
    </section>
  );
}

/** By chance, or every behaviour. */
type Method = 'chance' | 'every';

function SearchForm() {
  const session = useSession();
  const text = useText();
  const words = text.rulebook.search;
  const { brokenRules } = useSetup();
  const running = useSearching((state) => state.running);
  const order = useSearching((state) => state.order);
  const [method, setMethod] = useState<Method>(order !== undefined && 'bounds' in order ? 'every' : 'chance');
  const [rules, setRules] = useState<string>(HERE);
  const [chance, setChance] = useState(FIRST_CHANCE);
  const [every, setEvery] = useState(FIRST_EVERY);
  const search = (event: FormEvent) => {
    event.preventDefault();
    const broken = rules === HERE ? brokenRules : rules === SOUND ? [] : [rules as BreakId];
    if (method === 'every') beginExploring(session, text, { brokenRules: broken, ...every });
    else beginSearch(session, text, { brokenRules: broken, ...chance });
  };
  return (
    <form className={styles.search} onSubmit={search} aria-labelledby="search-title" data-number-alerts>
      <Choice label={words.cluster} value={rules} onChange={setRules} options={ruleOptions(text, brokenRules)} />
      <Choice
        label={words.every.how}
        value={method}
        onChange={(value) => setMethod(value as Method)}
        options={[
          ['chance', words.every.byChance],
          ['every', words.every.title],
        ]}
      />
      {method === 'chance' ? <ChanceFields order={chance} onChange={setChance} /> : <EveryFields order={every} onChange={setEvery} />}
      {/* Keys: one element that turned into the other would submit the form with the very click that cancels. */}
      {running ? (
        <Button key="cancel" onClick={() => cancelSearch(session)}>
          {words.cancel}
        </Button>
      ) : (
        <Button key="search" kind="strong" type="submit">
          {words.start}
        </Button>
      )}
    </form>
  );
}

function ruleOptions(text: Catalogue, broken: readonly BreakId[]): Options {
  const { rulebook } = text;
  const { asHere, sound } = rulebook.search;
  const forms = SEARCHED_BREAKS.map((id) => [id, rulebook.breakLabel(brokenTitles(text, [id]), rulebook.break[id].does)] as const);
  return [[HERE, asHere(broken.length === 0 ? sound : brokenTitles(text, broken))], [SOUND, sound], ...forms];
}
