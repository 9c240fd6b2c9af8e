/** English: the paper's message names. */
import { type MessageNamer, paperNames } from '../message-names.ts';

export const MESSAGE_NAME_EN: MessageNamer = paperNames({
  reply: (request) => `${request} reply`,
  heartbeat: 'Heartbeat',
  proposal: 'Proposal',
  transfer: 'Transfer request',
  diskReport: 'Disk write report',
});
