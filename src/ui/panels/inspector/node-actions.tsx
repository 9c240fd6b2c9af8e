/** The inspector's commands for a node: Crash or Restart, a button for the node's menu, and the faults that need a form. */

import { type ReactNode, useState } from 'react';
import type { NodeId } from '#raft';
import type { Frame, NodeView } from '#sim';
import { isEnabled, runAction } from '../../actions/action.ts';
import { useActionContext } from '../../actions/context.ts';
import { NODE_ACTIONS } from '../../actions/node-actions.ts';
import { Button } from '../../controls/button.tsx';
import { EtcdOnly } from '../../controls/etcd-only.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useOfferedCommands } from '../../playback/commands/offered.ts';
import { nodeFaults } from '../../playback/commands/shown-faults.ts';
import { useSession, useText } from '../../session-context.tsx';
import { type MenuPlace, StageMenu } from '../../stage/menus/stage-menu.tsx';
import { useCanGive } from '../../state/commands/allowed-commands.ts';
import { CrashMenu } from './crash-menu.tsx';
import { MembershipActions } from './membership.tsx';
import { NodeFaults } from './node-faults.tsx';
import styles from './panels.module.css';

interface NodeActionsProps {
  readonly node: NodeView;
  readonly frame: Frame;
}

export function NodeActions({ node, frame }: NodeActionsProps): ReactNode {
  const offered = useOfferedCommands();
  const canGive = useCanGive();
  const canCrash = node.health === 'up' && canGive({ type: 'crash', node: node.id });
  return (
    <>
      <div className={styles.actions}>
        <CrashButton node={node.id} />
        <MenuButton key={node.id} node={node.id} />
        <EtcdOnly>
          <MembershipActions node={node.id} frame={frame} />
        </EtcdOnly>
      </div>
      <EtcdOnly>
        {(offered.disk || offered.clock) && <FaultsSection node={node} frame={frame} />}
        {canCrash && <CrashSection node={node} />}
      </EtcdOnly>
    </>
  );
}

/** The most common command stays in sight. It restarts a node that is down. */
function CrashButton({ node }: { readonly node: NodeId }): ReactNode {
  const text = useText();
  const context = useActionContext(node);
  const { crash } = NODE_ACTIONS;
  if (!isEnabled(crash, context)) return null;
  // The second click of a double click would reverse the first.
  return <Button onClick={({ detail }) => detail < 2 && runAction(crash, context)}>{crash.barLabel(text, context)}</Button>;
}

function MenuButton({ node }: { readonly node: NodeId }): ReactNode {
  const { menu } = useText().network;
  const [place, setPlace] = useState<MenuPlace>();
  const isOpen = place !== undefined;
  const toggle = (origin: HTMLElement): void => {
    const { left, bottom } = origin.getBoundingClientRect();
    setPlace(isOpen ? undefined : { on: { type: 'node', node }, x: left, y: bottom, origin });
  };
  return (
    <>
      <Button
        aria-haspopup="menu"
        aria-expanded={isOpen}
        // Otherwise the press would close the menu, and the click would open it again.
        onPointerDown={(event) => isOpen && event.stopPropagation()}
        onClick={({ currentTarget }) => toggle(currentTarget)}
      >
        {menu.commands} <Icon name="down" size={16} />
      </Button>
      {isOpen && <StageMenu place={place} omitted={menu.open} onClose={() => setPlace(undefined)} />}
    </>
  );
}

function FaultsSection({ node, frame }: NodeActionsProps): ReactNode {
  const session = useSession();
  const { menu } = useText().faults;
  const { isShown } = nodeFaults.useValue();
  return (
    <details
      className={styles.section}
      open={isShown}
      onToggle={({ currentTarget }) => nodeFaults.set(session, { isShown: currentTarget.open })}
    >
      <summary>{menu.show}</summary>
      {isShown && <NodeFaults node={node} frame={frame} />}
    </details>
  );
}

/** Opening the form pauses the run, because the unsynced writes change from step to step. */
function CrashSection({ node }: Pick<NodeActionsProps, 'node'>): ReactNode {
  const session = useSession();
  const { crash } = useText().faults;
  const [isShown, setShown] = useState(false);
  const toggle = (isOpen: boolean): void => {
    if (isOpen) session.pause();
    setShown(isOpen);
  };
  return (
    <details className={styles.section} onToggle={({ currentTarget }) => toggle(currentTarget.open)}>
      <summary>{crash.menu}</summary>
      {isShown && <CrashMenu node={node} />}
    </details>
  );
}
