/** The question what a message's delivery would do; the answer is worked out only when somebody asks. */

import { useState } from 'react';
import type { Flight } from '#sim';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import styles from './what-if.module.css';
import { WhatIf } from './what-if.tsx';

export function AskWhatIf({ flight }: { readonly flight: Flight }) {
  const { whatIf } = useText().network;
  const [asked, setAsked] = useState(0);
  const open = asked === flight.id;
  if (flight.status === 'lost') return null;
  return (
    <>
      <Button className={styles.ask} aria-expanded={open} onClick={() => setAsked(open ? 0 : flight.id)}>
        {whatIf.askFull}
      </Button>
      {open && <WhatIf flight={flight} onClose={() => setAsked(0)} />}
    </>
  );
}
