/** What can be made wrong with a node's clock, disk and transport: each with what it means, and with the reason when it cannot be done now. */

import { type ReactNode, useId, useState } from 'react';
import type { Frame, NodeView } from '#sim';
import type { DamagePlace, FaultChoice, MachineFault, NodeFault } from '#view/faults';
import { FAULT_OFFERS, faultBar, MACHINE_FAULTS } from '#view/faults';
import type { Catalogue } from '#view/text';
import { CommandButton } from '../../actions/buttons.tsx';
import { useSetup, useText } from '../../session-context.tsx';
import { useIsForbidden } from '../../state/commands/allowed-commands.ts';
import styles from './node-faults.module.css';
import { Reports } from './node-faults-reports.tsx';

interface NodeFaultsProps {
  readonly node: NodeView;
  readonly frame: Frame;
}

/** The list is longer than the inspector, so it scrolls up as it opens. */
function revealList(list: HTMLElement | null): void {
  list?.scrollIntoView({ block: 'nearest' });
}

/** `offers` restricts the list, for a panel of its own. */
export function NodeFaults({ node, frame, offers }: NodeFaultsProps & { readonly offers?: readonly MachineFault[] }) {
  const { menu } = useText().faults;
  const listOf = (isBeyondModel: boolean): ReactNode =>
    (offers ?? FAULT_OFFERS)
      .filter((offer) => Boolean((MACHINE_FAULTS[offer] as NodeFault).isBeyondModel) === isBeyondModel)
      .map((offer) => <Offer key={offer} offer={offer} node={node} frame={frame} />);
  return (
    <section ref={offers ? undefined : revealList} className={styles.faults} aria-label={menu.title}>
      {!offers && <h4 className={styles.owner}>{menu.ofNode(node.id)}</h4>}
      <ul>
        {listOf(false)}
        {!offers && node.state === 'StateLeader' && node.health === 'up' && <Reports leader={node} frame={frame} />}
      </ul>
      <p className={styles.hint}>
        <Beyond /> {menu.beyondMeans}
      </p>
      <ul>{listOf(true)}</ul>
    </section>
  );
}

function Beyond() {
  const { menu } = useText().faults;
  return <span className={styles.beyond}>{menu.beyond}</span>;
}

function Offer({ offer, node, frame }: NodeFaultsProps & { readonly offer: MachineFault }) {
  const { menu } = useText().faults;
  const row: NodeFault = MACHINE_FAULTS[offer];
  const [choice, setChoice] = useState(row.choices?.initial);
  const why = useId();
  const bar = faultBar(offer, node, useSetup());
  const command = row.command(node.id, choice, frame.number);
  if (useIsForbidden()(command)) return null;
  return (
    <li className={styles.offer}>
      <CommandButton disabled={bar !== undefined} aria-describedby={why} command={command}>
        {menu.act[offer]}
      </CommandButton>
      <p id={why} className={styles.means}>
        {menu.means[offer]} {bar !== undefined && <em>{menu.bar[bar]}</em>}
      </p>
      {row.choices && bar === undefined && (
        <Choice {...choiceWords(menu)[offer as FaultWithChoices]} value={choice} all={row.choices.all} onChoose={setChoice} />
      )}
    </li>
  );
}

type FaultWithChoices = { [Name in MachineFault]: (typeof MACHINE_FAULTS)[Name] extends { choices: object } ? Name : never }[MachineFault];

interface ChoiceWords {
  readonly label: string;
  word(value: FaultChoice): string;
}

function choiceWords(menu: Catalogue['faults']['menu']): Readonly<Record<FaultWithChoices, ChoiceWords>> {
  return {
    clock: { label: menu.clockRate, word: menu.clockRates },
    slow: { label: menu.flushTime, word: menu.time },
    damage: { label: menu.place, word: (place: DamagePlace) => menu.places[place] },
    stale: { label: menu.lacks, word: menu.records },
  };
}

interface ChoiceProps extends ChoiceWords {
  readonly value: FaultChoice | undefined;
  readonly all: readonly FaultChoice[];
  readonly onChoose: (value: FaultChoice | undefined) => void;
}

function Choice({ label, value, all, word, onChoose }: ChoiceProps) {
  return (
    <label className={styles.choice}>
      <span>{label}</span>
      <select value={value} onChange={(event) => onChoose(all[event.target.selectedIndex])}>
        {all.map((each) => (
          <option key={each} value={each}>
            {word(each)}
          </option>
        ))}
      </select>
    </label>
  );
}
