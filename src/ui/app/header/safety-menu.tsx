/** The checked properties: a chip that says whether all hold, and the list of them. */

import type { Violation } from '#sim';
import { violatesSafety } from '#view/step';
import type { Catalogue } from '#view/text';
import { Icon } from '../../controls/icon.tsx';
import { Menu } from '../../controls/menu.tsx';
import { useSetup, useText } from '../../session-context.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import { useIsDesktop, useIsNarrow } from '../../state/layout.ts';
import { useShownFrame } from '../../state/steps/shown-frame.ts';
import { SafetyList } from './safety-list.tsx';
import styles from './top-bar.module.css';

/** Readers know the safety properties by name. For a liveness property, the chip says what has happened instead. */
function violationText({ screen, story }: Catalogue, violation: Violation): string {
  const name = screen.property[violation.property];
  if (violatesSafety(violation)) return screen.top.violated(name);
  return screen.top.ofLiveness(story.headline.violation(violation.property, name));
}

export function SafetyMenu() {
  const text = useText();
  const { screen } = text;
  const { violations } = useShownFrame()[0];
  const setup = useSetup();
  const isNarrow = useIsNarrow();
  const isDesktop = useIsDesktop();
  const isCompared = useComparison() !== undefined;
  const first = violations.find(violatesSafety) ?? violations[0];
  const broken = setup.change === undefined ? setup.brokenRules.length : 1;
  // In a comparison, each side has its own verdict.
  if (isCompared) return null;
  // A program can fail its check without violating a property. "No violation" beside that failure would mislead.
  if (first === undefined && setup.code?.verdict !== undefined) return null;
  const withoutViolation = broken === 0 ? screen.top.safe : screen.top.safeDespite(broken);
  const chip = first === undefined ? withoutViolation : text.trouble.chip(violationText(text, first), first.expected);
  const verdict = first === undefined ? screen.top.safe : screen.top.unsafe;
  return (
    <Menu
      title={screen.top.safetyTitle}
      label={chip}
      tone={first === undefined ? 'good' : 'violation'}
      align="end"
      face={
        isNarrow ? (
          <span className={styles.verdict}>{verdict}</span>
        ) : (
          <>
            <Icon name={first === undefined ? 'check' : 'alert'} size={16} />
            <span>{isDesktop ? chip : verdict}</span>
          </>
        )
      }
    >
      <div className={styles.safety}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
        <h2 tabIndex={0} data-first="">
          {screen.top.safetyTitle}
        </h2>
        <SafetyList />
      </div>
    </Menu>
  );
}
