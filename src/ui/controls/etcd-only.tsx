/** Hides what describes etcd's Raft while the nodes run another program. */
import type { ReactNode } from 'react';
import { useSetup, useText } from '../session-context.tsx';

/** `isPanel`: the children are a whole panel or view, so a sentence takes their place. */
export function EtcdOnly({ isPanel = false, children }: { readonly isPanel?: boolean; readonly children: ReactNode }) {
  if (useSetup().algorithm === undefined) return children;
  return isPanel && <Explanation />;
}

function Explanation() {
  return <p role="note">{useText().handlers.etcdOnly}</p>;
}
