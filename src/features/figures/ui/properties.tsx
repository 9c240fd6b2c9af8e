/** Figure 3: the five properties, with the verdicts of the safety monitors. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { FIGURE_WORDS } from '../text/index.ts';
import { propertyStates } from '../view/properties.ts';
import styles from './figures.module.css';

export function PropertiesFigure(): ReactNode {
  const { screen, figures } = useWords(FIGURE_WORDS);
  const words = figures.properties;
  const frame = useFrame();
  const previous = useSession().frame(Math.max(0, frame.number - 1));
  const node = frame.event.type === 'origin' ? 0 : frame.event.node;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <ul className={styles.properties} tabIndex={0} aria-label={words.title} data-figure-node={node}>
      {propertyStates(frame, previous).map(({ property, state }) => (
        <li key={property} data-state={state}>
          <strong>{screen.property[property]}</strong>
          <span>{state === 'checked' ? words.checked(node) : words[state]}</span>
          <p>{words.statements[property]}</p>
        </li>
      ))}
    </ul>
  );
}
