/** Chinese: the paper's message names. */
import { type MessageNamer, paperNames } from '../message-names.ts';
import { tight } from './words.ts';

export const MESSAGE_NAME_ZH: MessageNamer = paperNames({
  reply: (request) => tight(`${request} 响应`),
  heartbeat: '心跳',
  proposal: '提案',
  transfer: '领导权转移请求',
  diskReport: '写盘完成通知',
});
