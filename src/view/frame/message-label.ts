/** The label of a message, which is the same in every view. */

import type { Message } from '#raft';
import type { Catalogue } from '../text/catalogue.ts';
import { isFigure2Message, namedType } from './looks.ts';

/** A request is labelled with its name. A reply that grants or denies something is labelled with its answer. */
export function messageLabel(message: LabelledMessage, { stage, screen, messageName }: Catalogue): string {
  const [type, { reject }] = [namedType(message), message];
  if (type === 'MsgVoteResp' || type === 'MsgPreVoteResp') return reject ? stage.says.denied : stage.says.granted;
  if (carriesOnlyTerm(message)) return screen.term(message.term ?? 0);
  if (type === 'MsgAppResp') return reject ? stage.says.rejected : stage.says.success;
  return messageName(type);
}

type LabelledMessage = Pick<Message, 'type' | 'reject'> & Partial<Pick<Message, 'index' | 'term'>>;

/** etcd answers a stale leader with a reply that neither rejects nor acknowledges anything. Its term makes that leader step down. */
export function carriesOnlyTerm(message: LabelledMessage): boolean {
  return message.type === 'MsgAppResp' && !message.reject && message.index === 0 && !isFigure2Message(message);
}
