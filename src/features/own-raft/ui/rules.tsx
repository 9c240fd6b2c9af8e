/** The rules of Figure 2 beside the stage. Those that ran in the current step are marked, with the values that they compared. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { navigate } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSessionState, useSetup } from '#ui/session-context.tsx';
import { PAPER_SOURCE, SNAPSHOT_SOURCE } from '../core/paper/source.ts';
import { OWN_WORDS } from '../text/index.ts';
import { linesOfRule, RULE_GROUPS, type RuleId, SNAPSHOT_RULE_GROUPS } from '../view/figure-2.ts';
import styles from './rules.module.css';
import { useRulesRun } from './use-rules-run.ts';
import { PAPER, SNAPSHOT_PAPER, select, selectedSource, showLine, useWorkbench } from './workbench.ts';

/** Opens the built-in program in the editor, with the user's earlier edits. */
function changeRule(hasSnapshots: boolean, rule?: RuleId): void {
  const exercise = hasSnapshots ? SNAPSHOT_PAPER : PAPER;
  select(exercise);
  const lines = rule && linesOfRule(selectedSource(useWorkbench.getState()), rule);
  if (lines !== undefined) showLine(lines.first);
  navigate({ screen: 'code', parameters: { exercise } });
}

export function Rules(): ReactNode {
  const { paper: words, panel } = useWords(OWN_WORDS).own;
  const frame = useFrame();
  const { snapshots = false } = useSetup();
  const isPlaying = useSessionState(({ playing }) => playing);
  const [opened, setOpened] = useState<RuleId>();
  const list = useRef<HTMLElement>(null);
  const { node, ran } = useRulesRun();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step brings its own rules into view.
  useEffect(() => {
    const marked = isPlaying ? [] : [...(list.current?.querySelectorAll('[aria-current="true"]') ?? [])];
    for (const rule of marked) rule.scrollIntoView({ block: 'nearest' });
  }, [frame, isPlaying]);
  return (
    <section ref={list} className={styles.rules} aria-label={snapshots ? words.titleWithSnapshots : words.title}>
      <header>
        <p>{ran.size === 0 ? words.none(frame.number) : words.ran(node, frame.number)}</p>
        <Button onClick={() => changeRule(snapshots)}>{words.change}</Button>
      </header>
      {Object.entries<readonly RuleId[]>(snapshots ? SNAPSHOT_RULE_GROUPS : RULE_GROUPS).map(([group, rules]) => (
        <div key={group}>
          <h3>{words.groups[group as keyof typeof SNAPSHOT_RULE_GROUPS]}</h3>
          <ul>
            {rules.map((rule) => (
              <li key={rule} aria-current={ran.has(rule)}>
                <button type="button" aria-expanded={opened === rule} onClick={() => setOpened(opened === rule ? undefined : rule)}>
                  {words.rules[rule]}
                  {ran.has(rule) && <code translate="no">{ran.get(rule)}</code>}
                </button>
                {opened === rule && <Lines rule={rule} />}
              </li>
            ))}
          </ul>
        </div>
      ))}
      <ManualLink page="paper">{panel.manual}</ManualLink>
    </section>
  );
}

function Lines({ rule }: { readonly rule: RuleId }): ReactNode {
  const { paper: words } = useWords(OWN_WORDS).own;
  const { snapshots = false } = useSetup();
  const { first = 0, text = '' } = linesOfRule(snapshots ? SNAPSHOT_SOURCE : PAPER_SOURCE, rule) ?? {};
  return (
    <div className={styles.lines}>
      <small>{words.line(first)}</small>
      <pre translate="no">{text}</pre>
      <Button onClick={() => changeRule(snapshots, rule)}>{words.changeThis}</Button>
    </div>
  );
}
