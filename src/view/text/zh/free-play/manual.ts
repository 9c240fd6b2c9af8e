/** Chinese: the narration of manual mode. */
import type { Words } from '../../catalogue.ts';
import type { MANUAL_EN } from '../../en/free-play/manual.ts';
import { ref } from '../names.ts';

export const MANUAL_ZH: Words<typeof MANUAL_EN> = {
  switched: (isOn) => (isOn ? '手动模式：由你选择下一个事件。' : '时间恢复运行。'),
  switchedSo: (isOn) =>
    isOn ? '每条消息都等待你投递或丢弃，计时器不会自行触发。' : '等待中的消息继续传输，每个计时器从剩余的时间继续计时。',
  timeout: (node) => `${ref.node(node)} 的时钟快进到下一次超时。`,
  timeoutSo: '其他时钟保持静止。',
  noTimer: '它没有正在运行的计时器，因此没有任何效果。',
  deliverAll: '从最早的开始，投递所有等待中的消息。',
  deliverAllSo: '它们的回复也会被投递，直到没有消息为止。',
  dropAll: (count) => `${count} 条等待中的消息丢失。`,
  dropAllSo: 'Raft 在计时器触发时重试；在手动模式下，何时触发由你决定。',
  nothingWaits: '没有可以投递的消息。',
  atLimit: (deliveries, timers) => `此命令已达到上限（${deliveries} 次投递或 ${timers} 次计时器事件）。再次执行即可继续。`,
  stoppedClock: '在手动模式下，它的时钟保持静止，直到你选择“超时”。',
  stoppedLease: '在手动模式下它的时钟保持静止，因此领导者粘性会使它忽略候选人，直到你让它也超时。',
  rejectsMissing: (node, index) => `${ref.node(node)} 拒绝 AppendEntries：缺少条目 ${index}`,
  rejectsConflicting: (node, index) => `${ref.node(node)} 拒绝 AppendEntries：条目 ${index} 不一致`,
  overwritesRange: (node, first, last) => `${ref.node(node)} 覆盖自己的条目 ${first} 至 ${last}`,
  next: {
    elect: '没有等待中的消息。请选择一个节点，再选择“超时”。',
    lead: '没有等待中的消息。请写入一个值，或选择一个节点，让它发送心跳或超时。',
    resume: '其余消息要等暂停的接收方恢复后才能投递。',
    restart: '没有等待中的消息。请重启或恢复一个节点。',
  },
};
