/** Lists the checked properties with one line for each, which opens its meaning. The violated ones come first, and are open. */

import type { PropertyName, Violation } from '#sim';
import { expectedText, propertyLabel } from '#view/step';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useCloseMenu } from '../../controls/menu.tsx';
import { useFrame, useSession, useSetup, useText } from '../../session-context.tsx';
import { checkedProperties } from './checked-properties.ts';
import styles from './top-bar.module.css';

export function SafetyList() {
  const onShown = useCloseMenu();
  const text = useText();
  const { top } = text;
  const { violations } = useFrame();
  const broken = new Set(violations.map((violation) => violation.property));
  const properties = checkedProperties(text, useSetup());
  return (
    <>
      <p className={styles.muted}>{top.safety.note}</p>
      <ul>
        {brokenFirst(properties, broken).map((property) => (
          <Property
            key={property}
            property={property}
            violation={violations.find((each) => each.property === property)}
            onShown={onShown}
          />
        ))}
      </ul>
    </>
  );
}

function brokenFirst(properties: readonly PropertyName[], broken: ReadonlySet<PropertyName>): readonly PropertyName[] {
  return [...properties.filter((property) => broken.has(property)), ...properties.filter((property) => !broken.has(property))];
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
      <details open={violation !== undefined}>
        <summary>
          <strong>{propertyLabel(text, property)}</strong>{' '}
          <span>
            {violation === undefined ? top.safety.holds : text.trouble.chip(top.safety.broken(violation.frame), violation.expected)}
          </span>
        </summary>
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
      </details>
    </li>
  );
}
