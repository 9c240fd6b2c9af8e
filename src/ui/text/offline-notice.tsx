/** Offers a newer version, or says that the offline copy cannot be completed. */
import { Suspense } from 'react';
import { useStore } from 'zustand';
import { offlineStore } from '#session';
import { lazy } from '../loading/lazy.ts';

const UpdateBar = lazy(async () => (await import('./offline-status.tsx')).UpdateBar);
const FailureBar = lazy(async () => (await import('./offline-status.tsx')).FailureBar);

export function OfflineNotice() {
  const { status, loadUpdate } = useStore(offlineStore);
  // An interrupted download continues by itself. The other causes need a person.
  const needsAttention = status?.type === 'failed' && status.problem.cause !== 'network';
  return (
    <Suspense>{loadUpdate === undefined ? needsAttention && <FailureBar status={status} /> : <UpdateBar onLoad={loadUpdate} />}</Suspense>
  );
}
