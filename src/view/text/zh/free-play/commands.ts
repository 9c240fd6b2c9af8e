/** Chinese: short names of commands, and what became of them on a changed cluster. */
import type { Words } from '../../catalogue.ts';
import type { COMMANDS_EN } from '../../en/free-play/commands.ts';

export const COMMANDS_ZH: Words<typeof COMMANDS_EN> = {
  atNode: {
    crash: (node) => `使节点 ${node} 宕机`,
    restart: (node) => `重启节点 ${node}`,
    pause: (node) => `暂停节点 ${node}`,
    resume: (node) => `恢复节点 ${node}`,
    timeout: (node) => `使节点 ${node} 超时`,
    campaign: (node) => `在节点 ${node} 发起选举`,
  },
  onMessage: {
    deliver: (message) => `投递 ${message}`,
    drop: (message) => `丢弃 ${message}`,
    hold: (message) => `暂缓投递 ${message}`,
    release: (message) => `放行 ${message}`,
    delay: (message) => `延迟 ${message}`,
    duplicate: (message) => `复制 ${message}`,
  },
  plain: { 'heal-all': '恢复网络', 'deliver-all': '全部投递', 'drop-all': '全部丢弃' },
  replaced: (name) => `已替换后续命令“${name}”。`,
  heartbeat: (node) => `节点 ${node} 发送心跳`,
  request: (request, node) => `在节点 ${node} ${request}`,
  partition: (groups) => `分区 ${groups}`,
  cut: (link) => `切断 ${link}`,
  heal: (link) => `恢复 ${link}`,

  notRepeated: (command, reason) => `“${command}”（${reason}）`,
  notRepeatedList: (commands, more) => `未能重复：${commands.join('、')}${more > 0 ? `，另有 ${more} 条` : ''}。`,
  reasons: {
    'no-such-message': '没有这样的消息在途',
    'no-such-node': '没有该节点',
    'node-is-down': '该节点已宕机',
    'node-is-up': '该节点正在运行',
    'node-is-paused': '该节点已暂停',
    'not-in-figure-2': '论文的算法没有该命令',
    'too-long': '运行已达到上限',
    other: '它在这里不起作用',
  },
  otherRole: (command, node, isLeader) => `执行“${command}”时，节点 ${node} 只在第${isLeader ? '二' : '一'}次运行中是领导者。`,
  redirected: (command, node) => `在第二次运行中，“${command}”发给了该运行的领导者节点 ${node}。`,
  keptLeader: (node) => `已设定首次超时，使节点 ${node} 再次赢得第一次选举。`,
};
