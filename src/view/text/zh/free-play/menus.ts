/** Chinese: the menus Client and Faults. */
import type { Words } from '../../catalogue.ts';
import type { COMMAND_MENUS_EN } from '../../en/free-play/menus.ts';

export const COMMAND_MENUS_ZH: Words<typeof COMMAND_MENUS_EN> = {
  read: '读取这个值',
  append: '追加一个字母',
  appendMeans: '如果执行了两次，从值上就能看出来',
  requests: '其他请求…',
  requestsMean: '任意键、操作和节点，以及所有响应',
  pauseLeader: '暂停领导者',
  resume: (node) => `恢复节点 ${node}`,
  crashFollower: '让一个跟随者宕机',
  linkFaults: '丢失或延迟消息…',
  nodeFaultsKeywords: '损坏、销毁、写满节点的磁盘，慢盘，fsync，时钟漂移',
  nodeFaults: '磁盘与时钟故障…',
};
