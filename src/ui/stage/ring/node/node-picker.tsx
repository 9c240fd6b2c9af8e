/** Selects a node by its id. On a phone, the nodes of a large cluster are too small to show their ids or to be tapped reliably. */

import { memo, type ReactNode } from 'react';
import { useSessionState, useText } from '../../../session-context.tsx';
import styles from '../cluster-view.module.css';
import { useSelectNode } from './nodes.tsx';

export const NodePicker = memo(function NodePicker({ count }: { readonly count: number }): ReactNode {
  const { stage } = useText();
  const selectNode = useSelectNode();
  const selected = useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : 0));
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  return (
    <select
      className={styles.picker}
      aria-label={stage.many.select}
      value={selected}
      data-paper="no"
      onChange={({ target }) => selectNode(Number(target.value))}
    >
      <option value={0} disabled>
        {stage.many.select}
      </option>
      {ids.map((id) => (
        <option key={id} value={id}>
          {id}
        </option>
      ))}
    </select>
  );
});
