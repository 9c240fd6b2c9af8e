/**
 * The error boundary of a stage that the user sees. It belongs to the stage's host, because a stage that is drawn out of sight must
 * pass its error on, and not become a picture of the message.
 */
import type { ReactNode } from 'react';
import { PartBoundary } from '../../controls/notices/failure.tsx';
import { useView } from '../../current-view.ts';
import { useComparison } from '../../state/comparison/comparison.ts';

export function ViewBoundary({ children }: { readonly children: ReactNode }): ReactNode {
  const { name } = useView();
  const isCompared = useComparison() !== undefined;
  return <PartBoundary resetKey={`${name} ${isCompared}`}>{children}</PartBoundary>;
}
