/** Figure 2 as a view: all rules in brief. Those that ran in the current step are marked, with their values. */
import { type ReactNode, useEffect, useRef } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { useStageScene } from '#ui/kit/slides.ts';
import { useFrame, useText } from '#ui/session-context.tsx';
import { OWN_WORDS } from '../text/index.ts';
import { RULE_GROUPS } from '../view/figure-2.ts';
import styles from './rules-figure.module.css';
import { useRulesRun } from './use-rules-run.ts';

const COLUMNS = [['all', 'elections'], ['followers'], ['leaders']] as const;

export function RulesFigure(): ReactNode {
  const { paper: words } = useWords(OWN_WORDS).own;
  const { views } = useText();
  const { number } = useFrame();
  const { node, ran } = useRulesRun();
  const active = COLUMNS.flat().filter((group) => RULE_GROUPS[group].some((rule) => ran.has(rule)));
  const isSlide = useStageScene().slide !== undefined;
  // Beside the logs, a slide's large type leaves space only for the groups in which a rule ran.
  const columns = isSlide && active.length > 0 ? [active] : COLUMNS;
  // A slide does not count steps.
  const ranText = isSlide ? views.rulesRan(node) : words.ran(node, number);
  const list = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: on a small stage, each step brings its own rules into view.
  useEffect(() => {
    const last = [...(list.current?.querySelectorAll<HTMLElement>('[aria-current="true"]') ?? [])].at(-1);
    if (last !== undefined) list.current?.scrollTo(0, last.offsetTop + last.offsetHeight - list.current.clientHeight);
  }, [number]);
  return (
    <div className={styles.figure}>
      <p data-figure-node={node}>{ran.size === 0 ? words.none(number) : ranText}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
      <section ref={list} tabIndex={0} aria-label={words.title}>
        {columns.map((groups) => (
          <div key={groups[0]} className={styles.column}>
            {groups.map((group) => (
              <div key={group}>
                <h3>{words.groups[group]}</h3>
                <ul>
                  {RULE_GROUPS[group].map((rule) => (
                    <li key={rule} aria-current={ran.has(rule)} title={words.rules[rule]}>
                      {words.shortRules[rule]}
                      {ran.has(rule) && <code translate="no">{ran.get(rule)}</code>}
                    </li>
                  ))}
                </ul>
              </div>
            ))}
          </div>
        ))}
      </section>
    </div>
  );
}
