/** What a message says in a word or two, for those who do not know the codes yet: `vote?`, `yes`, `x=7`. */
import type { Message, MessageType } from '#raft';
import { messageGlyph } from '../frame/looks.ts';
import { cellText } from '../log/cell-text.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';

/** Requests whose label says only what they are. Other labels show content, such as an entry or a verdict. */
const NAMED: ReadonlySet<MessageType> = new Set<MessageType>(['MsgVote', 'MsgPreVote', 'MsgSnap', 'MsgTimeoutNow', 'MsgReadIndex']);

/** `hasRoom`: a message name such as `RequestVote` fits. */
export function messageWords(message: Message, text: FirstPageCatalogue, hasRoom = false): string {
  const { says } = text.stage;
  const { type, entries, reject } = message;
  if (hasRoom && NAMED.has(type)) return text.messageName(type);
  switch (type) {
    case 'MsgVote':
      return says.vote;
    case 'MsgPreVote':
      return says.preVote;
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return reject ? says.no : says.yes;
    case 'MsgApp':
    case 'MsgProp': {
      const [first] = entries;
      if (first === undefined) return says.commit(message.commit);
      return entries.length === 1 ? cellText(text, first) : `${cellText(text, first)} +${entries.length - 1}`;
    }
    case 'MsgAppResp':
      return reject ? says.no : says.ok;
    case 'MsgSnap':
      return says.snapshot;
    case 'MsgTimeoutNow':
      return says.timeoutNow;
    case 'MsgReadIndex':
      return says.read;
    case 'MsgReadIndexResp':
      return says.ok;
    default:
      return messageGlyph(message);
  }
}
