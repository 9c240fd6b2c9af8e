/** The message and the node's state as names and values, for a board that has room for them beside its rows. */
import type { ReactNode } from 'react';
import { decisionWords, inputLines, type Situation, stateLines } from '#scenario';
import { useText } from '../../session-context.tsx';
import styles from './board.module.css';

export function BoardFacts({ situation }: { readonly situation: Situation }): ReactNode {
  const words = decisionWords(useText().language);
  const { node, state, input } = situation;
  const [title, , request] = inputLines(words, situation);
  const [, votes] = stateLines(words, situation);
  const message = 'reply' in input ? input.reply : 'args' in input ? input.args : {};
  // The title names the sender, and the rows show the entries.
  const fields = Object.entries(message).flatMap(([name, value]): Fact[] =>
    name.endsWith('Id') ? [] : [[name, Array.isArray(value) ? value.length : `${value}`]],
  );
  const { role, term, commit } = words.parts;
  return (
    <>
      <div className={styles.input}>
        <strong>{title}</strong>
        <Facts of={fields} />
        {request && <small>{request}</small>}
      </div>
      <div className={styles.state}>
        <strong>{input.type === 'restart' ? words.formerState(node) : words.yourState(node)}</strong>
        <Facts
          of={[
            [term, state.currentTerm],
            [role, words.roles[state.role]],
            [commit, state.commitIndex],
          ]}
        />
        <small>{votes}</small>
      </div>
    </>
  );
}

type Fact = readonly [name: string, value: string | number];

function Facts({ of: facts }: { readonly of: readonly Fact[] }): ReactNode {
  return (
    <dl className={styles.facts}>
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt> <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
