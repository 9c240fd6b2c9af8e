/** The label of a message, which is the same in every view. */

import type { Message } from '#raft';
import type { Catalogue } from '../text/catalogue.ts';
import { namedType } from './looks.ts';

/** A request is labelled with its name. A reply that grants or denies something is labelled with its answer. */
export function messageLabel(message: Pick<Message, 'type' | 'reject'>, { stage, messageName }: Catalogue): string {
  const [type, { reject }] = [namedType(message), message];
  if (type === 'MsgVoteResp' || type === 'MsgPreVoteResp') return reject ? stage.says.denied : stage.says.granted;
  if (type === 'MsgAppResp') return reject ? stage.says.rejected : stage.says.success;
  return messageName(type);
}
