import type { NodeId } from '#raft';
import type { Command } from '#sim';

/** Values start above the terms and indexes of a short run, so that nobody takes one for the other. */
const FIRST_VALUE = 7;

/** The write of a one-click button: `x` gets a new value. `earlier` holds the run's commands so far. */
export function writeCommand(node: NodeId, earlier: readonly Command[]): Command {
  const value = `${FIRST_VALUE + earlier.filter((command) => command.type === 'request' && command.op.type !== 'get').length}`;
  return { type: 'request', node, op: { type: 'put', key: 'x', value } };
}

/** The read of a one-click button: it asks for the key of the latest request. */
export function readCommand(node: NodeId, earlier: readonly Command[]): Command {
  return { type: 'request', node, op: { type: 'get', key: earlier.findLast((command) => command.type === 'request')?.op.key ?? 'x' } };
}
