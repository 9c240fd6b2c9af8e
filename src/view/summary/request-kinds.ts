/** Says what a command asks for. */
import { type Command, type CommandOf, type Frame, nodeOf } from '#sim';
import type { RequestKind, RoleChange } from './facts.ts';

/** Returns undefined unless the change only promotes or demotes a member. `before` is the frame before the command. */
export function roleChangeOf({ node, changes: [change, another] }: CommandOf<'conf-change'>, before: Frame): RoleChange | undefined {
  const conf = nodeOf(before.nodes, node)?.conf;
  if (conf === undefined || change === undefined || another !== undefined) return undefined;
  const { type, nodeId } = change;
  if (type === 'ConfChangeAddNode' && conf.learners.includes(nodeId)) return { type: 'promotion', node: nodeId };
  return type === 'ConfChangeAddLearnerNode' && conf.voters.includes(nodeId) ? { type: 'demotion', node: nodeId } : undefined;
}

export function kindOf(command: Command, before: Frame): RequestKind | undefined {
  if (command.type === 'request') return { type: command.op.type === 'get' ? 'read' : 'write', op: command.op };
  if (command.type === 'conf-change') return { type: 'change', changes: command.changes, roleChange: roleChangeOf(command, before) };
  return command.type === 'transfer-leader' ? { type: 'transfer', to: command.to } : undefined;
}
