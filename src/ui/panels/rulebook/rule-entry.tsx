/** One rule: what it says, where it comes from, what it did in this run up to the step shown, and its broken forms with a switch each. */

import { startTransition, useOptimistic, useState } from 'react';
import type { BreakId } from '#raft';
import { realBugOf } from '#scenario';
import type { CountReport } from '#session';
import { bugReports, type Happenings, REGION_EXAMPLES, type RulebookEntry, SEARCHED_BREAKS, switchBreak, upTo } from '#view/rulebook';
import { Button, TextButton } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useMoreDetail } from '../../state/layout.ts';
import { scenarioWords } from '../../state/library.ts';
import { SourceText } from '../why/grounds.tsx';
import styles from './rulebook.module.css';
import { FIRST_CHANCE } from './search-fields.tsx';
import { beginSearch } from './search-store.ts';
import { openBroken, setBrokenRules } from './switching.ts';
import { WhyLink } from './why-link.tsx';

interface RuleEntryProps {
  readonly entry: RulebookEntry;
  readonly broken: readonly BreakId[];
  readonly counted: CountReport | undefined;
}

export function RuleEntry({ entry, broken, counted }: RuleEntryProps) {
  const { rulebook: words } = useText();
  const { rule, source, breaks } = entry;
  const { title, says } = words.rule[rule];
  const isBroken = breaks.some((id) => broken.includes(id));
  // The entry must not close under the pointer when the user restores its rule.
  const [startsOpen] = useState(isBroken);
  return (
    <li className={styles.rule} data-broken={isBroken} aria-label={title}>
      <details open={startsOpen}>
        <summary>
          <h5 className={styles.name}>
            {title}
            {isBroken && (
              <span className={styles.broken}>
                <Icon name="alert" size={14} />
                {words.isBroken}
              </span>
            )}
          </h5>
        </summary>
        <div className={styles.ruleDetails}>
          <p>{says}</p>
          <p className={styles.source}>
            <SourceText ground={{ ...source, rule }} />
          </p>
          <Counts rule={rule} isBroken={isBroken} counted={counted} />
          {breaks.length > 0 && (
            <ul className={styles.forms} aria-label={words.breakIt}>
              {breaks.map((id) => (
                <Form key={id} id={id} broken={broken} />
              ))}
            </ul>
          )}
        </div>
      </details>
    </li>
  );
}

function Form({ id, broken }: { readonly id: BreakId; readonly broken: readonly BreakId[] }) {
  const session = useSession();
  const text = useText();
  const { rulebook: words } = text;
  const isDetailed = useMoreDetail();
  const { does, who } = words.break[id];
  const preset = realBugOf(id) ?? REGION_EXAMPLES[id];
  // A switch stands where it was put while the run is made again.
  const [isOn, put] = useOptimistic(broken.includes(id));
  const turn = (on: boolean) =>
    startTransition(async () => {
      put(on);
      await setBrokenRules(session, text, switchBreak(broken, id, on));
    });
  return (
    <li className={styles.form}>
      <label className={styles.switch}>
        <input type="checkbox" checked={isOn} onChange={(event) => turn(event.target.checked)} />
        <span>
          {words.breakLabel(words.breakIt, does)} {isDetailed && <code className={styles.code}>{id}</code>}
        </span>
      </label>
      {isOn && SEARCHED_BREAKS.includes(id) && (
        <Button onClick={() => beginSearch(session, text, { brokenRules: broken, ...FIRST_CHANCE })}>{words.showHarm}</Button>
      )}
      <p className={styles.who}>
        {who === undefined ? words.nobody : words.made(who)}
        {bugReports(id).map(({ label, url }) => (
          <a key={label} className={styles.report} href={url} target="_blank" rel="noopener noreferrer">
            {label}
          </a>
        ))}
        {preset !== undefined && (
          <>
            {' '}
            <TextButton onClick={() => void openBroken(session, text, preset, id)}>
              {words.seeIt(scenarioWords(text, preset).title)}
            </TextButton>
          </>
        )}
        <WhyLink name={id} />
      </p>
    </li>
  );
}

interface CountsProps {
  readonly rule: RulebookEntry['rule'];
  readonly isBroken: boolean;
  readonly counted: CountReport | undefined;
}

function Counts({ rule, isBroken, counted }: CountsProps) {
  const { rulebook: words } = useText();
  const cursor = useSessionState((state) => state.cursor);
  if (counted === undefined) return <p className={styles.counts}>{words.counting}</p>;
  const step = Math.min(cursor, counted.head);
  const { asked, refused, differed } = counted.tally[rule];
  const { count } = upTo(asked, step);
  const { no } = words.rule[rule];
  return (
    <p className={styles.counts}>
      {words.asked(count, step)}{' '}
      {count > 0 &&
        (no === undefined ? words.neverRefuses : <Happened rule={rule} of={refused} step={step} say={words.refused} means={no} />)}{' '}
      {count > 0 && isBroken && <Happened rule={rule} of={differed} step={step} say={words.differed} />}
    </p>
  );
}

interface HappenedProps {
  readonly rule: RulebookEntry['rule'];
  readonly of: Happenings;
  readonly step: number;
  readonly say: (count: number) => string;
  readonly means?: string;
}

/** How often, and the last time as a way there. */
function Happened({ rule, of, step, say, means }: HappenedProps) {
  const session = useSession();
  const { rulebook: words } = useText();
  const { count, last } = upTo(of, step);
  if (last === undefined) return say(0);
  return (
    <>
      {say(count)}{' '}
      <TextButton aria-label={words.showStep(last, words.rule[rule].title)} onClick={() => session.seek(last)}>
        {words.lastRefused(last)}
      </TextButton>
      {means === undefined ? words.end : words.meansNo(means)}
    </>
  );
}
