/** The safety properties: a chip that says whether all hold, and the list of them. */
import { Icon } from '../controls/icon.tsx';
import { Menu } from '../controls/menu.tsx';
import { useLayout } from '../layout/layout.ts';
import { lazy } from '../loading/lazy.ts';
import { useFirstPageText, useSetup } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';
import { checkedProperties } from './checked-properties.ts';
import styles from './top-bar.module.css';

const SafetyList = lazy(async () => (await import('./safety-list.tsx')).SafetyList);

export function SafetyMenu() {
  const text = useFirstPageText();
  const { screen } = text;
  const { violations } = useShownFrame()[0];
  const setup = useSetup();
  const first = violations[0];
  const all = checkedProperties(text, setup).length;
  const safe = all - new Set(violations.map((violation) => violation.property)).size;
  const { brokenRules } = setup;
  // As long as all is well it says nothing to those who have come to learn.
  const quiet = useLayout((layout) => layout.name === 'learn') && first === undefined;
  const state =
    first === undefined
      ? screen.top.safe(safe, all)
      : text.trouble.chip(screen.top.violated(screen.property[first.property]), first.expected);
  const chip = brokenRules.length === 0 ? state : screen.top.rulesBroken(state, brokenRules.length);
  return (
    <Menu
      title={screen.top.safetyTitle}
      label={chip}
      tone={quiet ? 'bare' : first === undefined ? 'good' : 'violation'}
      align="end"
      face={
        <>
          <Icon name={first === undefined ? 'check' : 'alert'} size={16} />
          {!quiet && <span className={styles.word}>{chip}</span>}
          {!quiet && <span className={styles.short}>{screen.top.safeShort(safe, all)}</span>}
        </>
      }
    >
      {(close) => (
        <div className={styles.safety}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
          <h2 tabIndex={0} data-first="">
            {screen.top.safetyTitle}
          </h2>
          <SafetyList onShown={close} />
        </div>
      )}
    </Menu>
  );
}
