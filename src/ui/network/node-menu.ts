/** What can be done to a node from its menu. */

import type { NodeId } from '#raft';
import type { Session } from '#session';
import type { Command, Frame } from '#sim';
import { leaderOf, nodeOf } from '#sim';
import { isolateCommand, machineIn } from '#view/network';
import type { Catalogue } from '#view/text';
import { useSession, useText } from '../session-context.tsx';
import { lookInside } from '../stage/zoom/inside.ts';
import { openTab } from '../tabs.ts';
import type { MenuItem } from './context-menu.tsx';

export function useNodeMenu(frame: Frame, id: NodeId): { readonly title: string; readonly items: readonly MenuItem[] } {
  const session = useSession();
  const { network, views } = useText();
  const inside: MenuItem = { type: 'act', label: views.lookInside, run: () => lookInside(session, id) };
  return { title: network.menu.node(id), items: [...nodeActs(session, network.menu, frame, id), inside] };
}

export function nodeActs(session: Session, menu: Catalogue['network']['menu'], frame: Frame, id: NodeId): readonly MenuItem[] {
  const node = nodeOf(frame.nodes, id);
  const leader = leaderOf(frame);
  const machine = machineIn(frame, id);
  const up = machine?.health === 'up';
  const runs = node?.health === 'up' && !node.paused;
  const act = (label: string, command: Command | undefined): MenuItem => ({
    type: 'act',
    label,
    disabled: command === undefined,
    run: () => command !== undefined && void session.act(command),
  });
  const when = (holds: boolean, command: Command): Command | undefined => (holds ? command : undefined);
  const transfer: Command | undefined =
    leader === undefined || leader.id === id || !runs ? undefined : { type: 'transfer-leader', node: leader.id, to: id };
  const alone = frame.links.some((link) => link.cut && (link.from === id || link.to === id));
  return [
    up
      ? act(menu.crash, { type: 'crash', node: id })
      : act(menu.restart, when(machine?.faults.lost !== true, { type: 'restart', node: id })),
    act(machine?.paused === true ? menu.resume : menu.pause, when(up, { type: machine?.paused === true ? 'resume' : 'pause', node: id })),
    { type: 'rule', key: 'raft' },
    act(menu.campaign, when(runs && node?.state !== 'StateLeader', { type: 'campaign', node: id })),
    act(menu.transfer, transfer),
    act(menu.snapshot, when(runs && (node?.applied ?? 0) > 0, { type: 'snapshot', node: id })),
    { type: 'rule', key: 'links' },
    act(menu.isolate, isolateCommand(frame, id)),
    ...(alone ? [act(menu.join, joinCommand(frame, id))] : []),
    { type: 'rule', key: 'more' },
    {
      type: 'act',
      label: menu.open,
      run: () => {
        session.select({ type: 'node', node: id });
        openTab('details');
      },
    },
  ];
}

/** Every link of that node is open again; the rest stays as it is. */
function joinCommand(frame: Frame, id: NodeId): Command {
  const cut = frame.links.filter((link) => link.cut && link.from !== id && link.to !== id);
  return { type: 'topology', cut: cut.map((link) => [link.from, link.to] as const) };
}
