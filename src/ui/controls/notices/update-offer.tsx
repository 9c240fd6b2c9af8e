/** Ends a message about a link or a file that this version cannot open: looks for a newer version, and offers it. */

import type { ReactNode } from 'react';
import { createPresence } from '../loading/presence.ts';
import { UpdateSearchLine } from './offline-status.tsx';

export const UPDATE_OFFER = createPresence();

export function UpdateOffer(): ReactNode {
  UPDATE_OFFER.useRegister();
  return (
    <>
      {' '}
      <UpdateSearchLine />
    </>
  );
}
