/** Placement: what it hears of nodes, what it is doing and why, and why it does no more. */

import { useId } from 'react';
import type { NodeId } from '#raft';
import type { EndedOperator, Frame, Operator, PlacementReach, PlacementRules, PlacementView, Scheduler } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { wouldStop } from '../view/index.ts';
import styles from './placement.module.css';

export function Placement({ frame, placement }: { readonly frame: Frame; readonly placement: PlacementView }) {
  const session = useSession();
  const { placement: words } = useWords(REGIONS_WORDS);
  const { reach, operators, ended, refusals, rules, standard } = placement;
  return (
    <section className={styles.placement} aria-label={words.title}>
      <h3>
        <label>
          {words.reach}{' '}
          <select
            value={reach}
            onChange={({ currentTarget: { value } }) => void giveCommand(session, { type: 'placement', reach: value as PlacementReach })}
          >
            {Object.entries(words.reaches).map(([each, name]) => (
              <option key={each} value={each}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </h3>
      <p className={styles.hint}>{words.means}</p>
      <Nodes frame={frame} placement={placement} />
      <h4>{words.operators}</h4>
      {operators.length === 0 && <p className={styles.hint}>{words.idle}</p>}
      <ul className={styles.operators}>
        {operators.map((operator) => (
          <Under key={`${operator.region} ${operator.by}`} operator={operator} />
        ))}
      </ul>
      <h4>{words.whyNot}</h4>
      <dl className={styles.refusals}>
        {Object.entries(refusals).map(([by, refusal]) => (
          <div key={by}>
            <dt>{words.schedulers[by as Scheduler]}</dt>
            <dd>{words.refusal(refusal)}</dd>
          </div>
        ))}
      </dl>
      {ended.length > 0 && <Past ended={ended} />}
      <Numbers here={rules} pd={standard} />
    </section>
  );
}

/** Who was heard when, what a loss of it would stop, and whether its members are to go elsewhere. */
function Nodes({ frame, placement: { machines, rules } }: { readonly frame: Frame; readonly placement: PlacementView }) {
  const session = useSession();
  const { placement: words } = useWords(REGIONS_WORDS);
  const leaving = machines.filter(({ isLeaving }) => isLeaving).map(({ node }) => node);
  const empty = (node: NodeId, on: boolean) =>
    void giveCommand(session, {
      type: 'placement',
      leaving: on ? [...leaving, node].sort((a, b) => a - b) : leaving.filter((each) => each !== node),
    });
  return (
    <>
      <table className={styles.nodes}>
        <thead>
          <tr>
            <th scope="col">{words.node}</th>
            {rules.zones.length > 0 && <th scope="col">{words.zone}</th>}
            <th scope="col">{words.heard}</th>
            <th scope="col">{words.risk}</th>
            <th scope="col">{words.empty}</th>
          </tr>
        </thead>
        <tbody>
          {machines.map(({ node, heard, isLeaving }) => {
            const silent = frame.time - heard;
            return (
              <tr key={node} data-silent={silent >= rules.disconnected}>
                <th scope="row">{node}</th>
                {rules.zones.length > 0 && <td>{rules.zones[node - 1] || words.none}</td>}
                <td>{silent < rules.disconnected ? words.now : words.ago(silent)}</td>
                <td>
                  {wouldStop(frame, node)
                    .map((region) => `r${region}`)
                    .join(' ') || words.none}
                </td>
                <td>
                  <input
                    type="checkbox"
                    checked={isLeaving}
                    aria-label={words.emptyNode(node)}
                    onChange={({ currentTarget: { checked } }) => empty(node, checked)}
                  />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <Button onClick={() => void giveCommand(session, { type: 'add-machine' })}>{words.join}</Button>
    </>
  );
}

function Under({ operator }: { readonly operator: Operator }) {
  const { placement: words } = useWords(REGIONS_WORDS);
  const { steps, step, reason } = operator;
  const at = step === undefined ? steps.length : steps.indexOf(step.name);
  return (
    <li>
      <strong>{words.goal(operator)}</strong>
      <span>{words.because(reason)}</span>
      <ol className={styles.steps}>
        {steps.map((name, place) => (
          <li key={name} data-done={place < at} aria-current={place === at ? 'step' : undefined}>
            {place < at ? '✓ ' : ''}
            {words.steps[name]}
          </li>
        ))}
      </ol>
    </li>
  );
}

function Past({ ended }: { readonly ended: readonly EndedOperator[] }) {
  const { placement: words } = useWords(REGIONS_WORDS);
  return (
    <details>
      <summary>{words.ended}</summary>
      <ul className={styles.past}>
        {ended.toReversed().map(({ operator, outcome, at }) => (
          <li key={`${operator.region} ${at}`}>
            {words.goal(operator)}: {words.outcome[outcome]}
          </li>
        ))}
      </ul>
    </details>
  );
}

function Numbers({ here, pd }: { readonly here: PlacementRules; readonly pd: PlacementRules }) {
  const { placement: words } = useWords(REGIONS_WORDS);
  const id = useId();
  const rows: readonly (readonly [name: string, of: (rules: PlacementRules) => string | number])[] = [
    [words.rules.down, ({ down }) => words.long(down)],
    [words.rules.repairs, ({ most }) => most.repair],
    [words.rules.leaderMoves, ({ most }) => most['balance-leader']],
    [words.rules.regionMoves, ({ most }) => most['balance-region']],
    [words.rules.leaders, ({ leaderTolerance }) => 2 * leaderTolerance],
    [words.rules.regions, ({ regionTolerance }) => 2 * regionTolerance],
    [words.rules.perNode, ({ perNode, within }) => words.each(perNode, words.long(within))],
    [words.rules.hot, ({ hotReports }) => hotReports],
  ];
  return (
    <details>
      <summary id={id}>{words.numbers}</summary>
      <table className={styles.numbers} aria-labelledby={id}>
        <thead>
          <tr>
            <td />
            <th scope="col">{words.here}</th>
            <th scope="col">{words.pd}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, of]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{of(here)}</td>
              <td>{of(pd)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
