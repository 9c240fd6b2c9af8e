/** English: short names of commands, and what became of them on a changed cluster. */
import type { NodeId } from '#raft';

export const COMMANDS_EN = {
  atNode: {
    crash: (node: NodeId): string => `Crash node ${node}`,
    restart: (node: NodeId): string => `Restart node ${node}`,
    pause: (node: NodeId): string => `Pause node ${node}`,
    resume: (node: NodeId): string => `Resume node ${node}`,
    timeout: (node: NodeId): string => `Time out node ${node}`,
    campaign: (node: NodeId): string => `Start an election at node ${node}`,
  },
  onMessage: {
    deliver: (message: string): string => `Deliver ${message}`,
    drop: (message: string): string => `Drop ${message}`,
    hold: (message: string): string => `Hold ${message}`,
    release: (message: string): string => `Release ${message}`,
    delay: (message: string): string => `Delay ${message}`,
    duplicate: (message: string): string => `Duplicate ${message}`,
  },
  plain: { 'heal-all': 'Heal', 'deliver-all': 'Deliver all', 'drop-all': 'Drop all' },
  replaced: (name: string) => `Replaced the later command “${name}”.`,
  heartbeat: (node: NodeId): string => `Heartbeat from node ${node}`,
  request: (request: string, node: NodeId): string => `${request} at node ${node}`,
  partition: (groups: string): string => `Partition ${groups}`,
  cut: (link: string): string => `Cut ${link}`,
  heal: (link: string): string => `Heal ${link}`,

  notRepeated: (command: string, reason: string): string => `“${command}” (${reason})`,
  notRepeatedList: (commands: readonly string[], more: number): string =>
    `Not repeated: ${commands.join(', ')}${more > 0 ? `, and ${more} more` : ''}.`,
  reasons: {
    'no-such-message': 'no such message is in flight',
    'no-such-node': 'there is no such node',
    'node-is-down': 'the node is down',
    'node-is-up': 'the node is up',
    'node-is-paused': 'the node is paused',
    'not-in-figure-2': 'the paper’s algorithm has no such command',
    'too-long': 'the run has reached its limit',
    other: 'it has no effect here',
  },
  otherRole: (command: string, node: NodeId, isLeader: boolean): string =>
    `At “${command}”, node ${node} leads only in the ${isLeader ? 'second' : 'first'} run.`,
  redirected: (command: string, node: NodeId): string => `In the second run, “${command}” goes to that run’s leader, node ${node}.`,
  keptLeader: (node: NodeId): string => `The first timeouts are set so that node ${node} wins the first election again.`,
};
