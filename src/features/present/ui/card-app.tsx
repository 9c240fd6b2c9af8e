/** A phone as a voting card: a touch makes it one colour with one letter, to hold up. It sends nothing. */
import { useEffect, useState } from 'react';
import { CARDS, type Card } from '#scenario';
import { PlainShell } from '#ui/kit/app.ts';
import { useText } from '#ui/session-context.tsx';
import styles from './card.module.css';

export function CardApp() {
  return (
    <PlainShell>
      <Cards />
    </PlainShell>
  );
}

function Cards() {
  const { card: words } = useText().present;
  const [chosen, setChosen] = useState<Card>();
  useEffect(() => {
    document.title = words.title;
  }, [words]);
  if (chosen !== undefined) {
    return (
      <main className={styles.chosen}>
        <button type="button" className={styles.card} data-card={chosen} onClick={() => setChosen(undefined)}>
          {chosen}
          <small>{words.hold}</small>
        </button>
      </main>
    );
  }
  return (
    <main className={styles.cards}>
      <p>{words.choose}</p>
      {CARDS.map((card) => (
        <button key={card} type="button" className={styles.card} data-card={card} onClick={() => setChosen(card)}>
          {card}
        </button>
      ))}
    </main>
  );
}
