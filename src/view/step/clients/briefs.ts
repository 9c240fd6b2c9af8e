/** Playback's headlines for requests. They say what was asked, and claim no result unless the node has refused. */
import { refusesRequest } from '#sim';
import { commandName } from '../../log/cell-text.ts';
import type { ClientOp } from '../../log/request-text.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type Clauses, type Context, withBrief } from '../context.ts';

/** Returns a noun phrase such as "the write x=7". */
export function briefRequest(text: Catalogue, op: ClientOp): string {
  const { request } = text.story;
  return op.type === 'get' ? request.read(op.key) : request.write(commandName(text, op));
}

export function withRequestBriefs(context: Context, clauses: Clauses): Clauses {
  const { frame, command, id, text } = context;
  const { headline } = text.story;
  if (refusesRequest(frame)) return withBrief(clauses, 'refused', refusalText(context));
  if (frame.event.type === 'retry') return withBrief(clauses, 'retry', headline.retry(id));
  if (command?.type === 'conf-change' && command.changes.length > 1) return withBrief(clauses, 'change-proposed', headline.changeAsked(id));
  if (command?.type !== 'request') return clauses;
  if (command.op.type === 'get') return withBrief(clauses, 'read-request', headline.read(command.op.key, id));
  return withBrief(clauses, 'write', headline.write(commandName(text, command.op), id));
}

function refusalText(context: Context): string {
  const { frame, command, id, text } = context;
  const { headline } = text.story;
  const isUnreachable = frame.event.type === 'command' && frame.event.note !== undefined;
  const asked = command !== undefined && 'node' in command ? command.node : id;
  return (isUnreachable ? headline.unreachable : headline.refused)(asked, refusedRequest(context));
}

function refusedRequest({ command, message, text }: Context): string {
  const { request } = text.story;
  if (command?.type === 'request') return briefRequest(text, command.op);
  if (command?.type === 'conf-change') return request.change;
  return command?.type === 'transfer-leader' || message?.type === 'MsgTransferLeader' ? request.transfer : request.other;
}
