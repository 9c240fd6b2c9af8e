/** Chinese: the scenes that the user's commands make, and their list. */
import type { Words } from '../../catalogue.ts';
import type { SCENES_EN } from '../../en/free-play/scenes.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';
import { share } from './outcome.ts';

export const SCENES_ZH: Words<typeof SCENES_EN> = {
  command: {
    list: (labels, more) => `${labels.join('，')}${more > 0 ? `，另有 ${more} 条命令` : ''}`,
    write: (writes, node) => `在节点 ${node} 写入 ${writes.length > 3 ? `${writes.length} 个值` : writes.join('、')}`,
    read: (key, node) => `在节点 ${node} 读取 ${key}`,
    crash: (ids) => tight(`使${some(ids)} 宕机`),
    restart: (ids) => `重启${some(ids)}`,
    cutOff: (ids) => `隔离${some(ids)}`,
    transfer: (node) => `把领导权转移给节点 ${node}`,
    run: (line) => `运行 ${line}`,
    snapshot: (node) => `在节点 ${node} 生成快照`,
    dropAll: '丢弃所有在途消息',
    heal: '恢复网络',
    addMachine: '启动一个新节点',
    startWrites: '开始持续写入',
    stopWrites: '停止持续写入',
  },
  writes: (names) => (names.length > 2 ? `${names.length} 次写入` : tight(names.join(' 和 '))),
  entryOfTerm: (term, isNoOp) => `任期 ${term} 的${isNoOp ? '空条目' : '一个条目'}`,
  clause: {
    committed: (writes) => tight(`${writes} 已提交`),
    uncommitted: (writes) => tight(`${writes} 未提交`),
    discarded: (writes) => tight(`${writes} 已被丢弃`),
    refused: (writes) => tight(`${writes} 被拒绝`),
    doomed: (writes) => tight(`${writes} 无法提交`),
    steppedDown: (node) => `${ref.node(node)} 已退位`,
    steadyAcknowledged: (count) => `${count} 次持续写入已确认`,
    steadyDiscarded: (count) => `${count} 次未提交的写入已被丢弃`,
  },
  reason: {
    interrupted: '结果尚未确定，下一条命令就到了。',
    committed: (node, name) => tight(`多数派存储了 ${name} 之后，${ref.node(node)} 提交了它。`),
    inherited: (node, name) => tight(`${ref.node(node)} 当选时已有 ${name}，并随自己任期的条目一起提交了它。`),
    refused: (because) => `请求失败，因为${because}。`,
    replaced: (name, other) => tight(`后来的领导者用 ${other} 替换了 ${name}。`),
    unsaved: (node, name) => tight(`${ref.node(node)} 在把 ${name} 写入磁盘之前宕机了。`),
    safe: (name) => tight(`这是安全的，因为 ${name} 从未提交。`),
    superseded: (name) => tight(`后来的领导者提交了与 ${name} 冲突的条目。`),
    relayed: (node, name, to) => tight(`${ref.node(node)} 把 ${name} 转发给了${ref.node(to)}。`),
    holders: (ids, name) => tight(`${some(ids)} 的日志中有 ${name}。`),
    inNoLog: (node, name) => tight(`${name} 发给了${ref.node(node)}，但任何日志中都没有它。`),
    cutOff: (node, term, reached) => `${ref.node(node)} 仍以任期 ${term} 的领导者身份行事，但只能得到 ${share(reached)}的确认。`,
    survives: (name) => tight(`由于 ${name} 已提交，只有拥有它的节点才能当选。`),
    elected: (node, term) => `多数派在任期 ${term} 投票给了${ref.node(node)}。`,
    laterTerm: (node, sender, term) => `${ref.node(node)} 从${ref.node(sender)} 得知任期 ${term} 后退位。`,
    noQuorum: (node) => `${ref.node(node)} 没有收到多数派的消息，因此退位。`,
    removed: (node) => `${ref.node(node)} 不再是投票者，因此退位。`,
    forwarded: (node, name, to, wasDown) =>
      tight(`${ref.node(node)} 把 ${name} 转发给了${ref.node(to)}，但${wasDown ? '后者已宕机' : '这条消息丢失了'}。`),
    snapshot: '日志中已没有需要发送的条目时，领导者会改为发送快照。',
    caughtUp: '领导者会把每个跟随者缺少的条目发给它。',
  },
  all: '所有幕',
  allHint: '列出此运行的每一幕',
  range: (first, last) => `第 ${first} 至 ${last} 幕`,
  table: '领导者、请求和故障',
  diagram: '时空图',
  replay: '重播',
  replayHint: '从第一条命令之前开始播放此运行',
  makeLesson: '制作课程',
  makeLessonHint: '在课程编辑器中打开这些幕',
  after: (commands) => `这发生在“${commands}”之后。`,
  lessonLimit: (most) => `一节课程最多容纳 ${most} 幕，因此只包含前面的部分。`,
  changedSuffix: '（已更改）',
  changed: '已更改的场景',
};
