/** A region is split by hand: its leader writes the new border into the log, and every member applies it there. */

import { type FormEvent, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import type { Region } from '../view/index.ts';
import styles from './regions.module.css';

export function Split({ region: { region, from, to, leader } }: { readonly region: Region }) {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  const [typed, setTyped] = useState<string>();
  const key = typed ?? between(from, to);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTyped(undefined);
    void giveCommand(session, { type: 'split', node: leader, key });
  };
  return (
    <form className={styles.split} onSubmit={submit}>
      <label>
        {words.splitAt(region)} <input value={key} size={4} maxLength={64} required onChange={(event) => setTyped(event.target.value)} />
      </label>
      <Button type="submit" disabled={leader === 0 || key === ''}>
        {words.split}
      </Button>
    </form>
  );
}

/** The letter in the middle; where two borders begin with letters side by side, one more letter. */
function between(from: string, to: string): string {
  const first = (from || 'a').charCodeAt(0);
  const last = (to || '{').charCodeAt(0);
  return last - first > 1 ? String.fromCharCode((first + last) >> 1) : `${from || 'a'}m`;
}
