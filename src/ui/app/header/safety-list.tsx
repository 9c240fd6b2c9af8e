/** Lists the violated properties and the paper's five with their meanings. The others are folded into one line. */

import type { ReactNode } from 'react';
import type { PropertyName, Violation } from '#sim';
import { expectedText, propertyLabel } from '#view/step';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useCloseMenu } from '../../controls/menu.tsx';
import { useFrame, useSession, useSetup, useText } from '../../session-context.tsx';
import { checkedProperties, PAPER_PROPERTIES } from './checked-properties.ts';
import styles from './top-bar.module.css';

export function SafetyList() {
  const onShown = useCloseMenu();
  const text = useText();
  const { top } = text;
  const { violations } = useFrame();
  const broken = new Set(violations.map((violation) => violation.property));
  const properties = checkedProperties(text, useSetup());
  const holding = properties.filter((property) => !broken.has(property));
  const others = holding.filter((property) => !PAPER_PROPERTIES.includes(property));
  const rowOf = (property: PropertyName): ReactNode => (
    <Property key={property} property={property} violation={violations.find((each) => each.property === property)} onShown={onShown} />
  );
  return (
    <>
      <p className={styles.muted}>{top.safety.note}</p>
      <ul>
        {properties.filter((property) => broken.has(property)).map(rowOf)}
        {holding.filter((property) => PAPER_PROPERTIES.includes(property)).map(rowOf)}
      </ul>
      {others.length > 0 && (
        <details>
          <summary>{top.safety.others(others.length)}</summary>
          <p className={styles.muted}>{top.safety.liveness}</p>
          <ul>{others.map(rowOf)}</ul>
        </details>
      )}
    </>
  );
}

interface PropertyProps {
  readonly property: PropertyName;
  readonly violation: Violation | undefined;
  readonly onShown: () => void;
}

function Property({ property, violation, onShown }: PropertyProps) {
  const session = useSession();
  const text = useText();
  const { top } = text;
  const frame = useFrame();
  const expected = violation && expectedText(text, frame, violation);
  return (
    <li className={styles.property} data-broken={violation !== undefined}>
      <Icon name={violation === undefined ? 'check' : 'alert'} size={16} />
      <div>
        <p>
          <strong>{propertyLabel(text, property)}</strong>{' '}
          <span className={violation === undefined ? 'hidden-text' : undefined}>
            {violation === undefined ? top.safety.holds : text.trouble.chip(top.safety.broken(violation.frame), violation.expected)}
          </span>
        </p>
        {violation !== undefined && <p>{text.faults.where(violation.nodes, violation.term, violation.index)}</p>}
        <p className={styles.muted}>{text.propertyMeans[property]}</p>
        {expected !== undefined && <p>{expected}</p>}
        {violation !== undefined && (
          <Button
            onClick={() => {
              session.seek(violation.frame);
              onShown();
            }}
          >
            {top.safety.showBroken}
          </Button>
        )}
      </div>
    </li>
  );
}
