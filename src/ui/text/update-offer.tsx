/** Ends a message about a link or a file that this version cannot open: looks for a newer version, and offers it. */
import type { ReactNode } from 'react';
import { lazy } from '../loading/lazy.ts';
import { createPresence } from '../loading/presence.ts';

const UpdateSearchLine = lazy(async () => (await import('./offline-status.tsx')).UpdateSearchLine, 'nowhere');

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
