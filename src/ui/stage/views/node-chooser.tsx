/** Chooses the node that the Inside view or the Disk view shows. */
import type { ReactNode } from 'react';
import type { NodeId } from '#raft';
import { roleWord, shownRole } from '#view/frame';
import { chooseView, useView } from '../../current-view.ts';
import { useFrame, useSession, useSetup, useText } from '../../session-context.tsx';
import styles from './node-chooser.module.css';

export function NodeChooser({ node }: { readonly node: NodeId }): ReactNode {
  const session = useSession();
  const text = useText();
  const { views } = text;
  const setup = useSetup();
  const { name } = useView();
  const { nodes } = useFrame();
  return (
    <select
      className={styles.chooser}
      data-needs-page=""
      aria-label={views.chooseNode}
      data-low=""
      data-paper="no"
      value={node}
      onChange={({ target }) => chooseView(session, { name, target: Number(target.value) })}
    >
      {nodes.map((each) => (
        <option key={each.id} value={each.id}>
          {views.nodeWithRole(each.id, roleWord(text, setup, each, shownRole(each, undefined)))}
        </option>
      ))}
    </select>
  );
}
