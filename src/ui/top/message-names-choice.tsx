/** Switches message names between the paper's and etcd's. */
import { MESSAGE_NAMINGS } from '#view/text';
import { setMessageNaming, useMessageNaming } from '../language/message-naming.ts';
import { useFirstPageText } from '../session-context.tsx';
import styles from './language-choice.module.css';

export function MessageNamesChoice() {
  const { messageNames } = useFirstPageText().layout;
  const current = useMessageNaming();
  return (
    <fieldset className={styles.group}>
      <legend>{messageNames.title}</legend>
      {MESSAGE_NAMINGS.map((naming) => (
        <button key={naming} type="button" aria-pressed={naming === current} onClick={() => setMessageNaming(naming)}>
          {messageNames.names[naming]}
        </button>
      ))}
    </fieldset>
  );
}
