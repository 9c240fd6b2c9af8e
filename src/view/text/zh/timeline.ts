/** Chinese: the lanes and the marks of the timeline. */

import type { Words } from '../catalogue.ts';
import { duration } from '../duration.ts';
import type { TIMELINE_EN } from '../en/timeline.ts';

export const TIMELINE_ZH: Words<typeof TIMELINE_EN> = {
  lanes: { term: '任期', roles: '角色', faults: '故障', clients: '客户端' },
  bands: {
    term: (number) => `任期 ${number}`,
    terms: (range) => `任期 ${range}`,
    won: (term, nodes) => `${term}：节点 ${nodes.join('、')} 当选`,
    failed: (terms) => `${terms}：没有领导者`,
    afterOutage: (won, length) => `${won}，此前服务中断 ${duration(length)}`,
    withOutage: (won, length) => `${won}，中断 ${duration(length)}`,
    afterGap: (won, gap) => `${won}，此前 ${gap} 没有领导者`,
    withGap: (won, gap) => `${won}，空档 ${gap}`,
  },
  marks: {
    win: '当选',
    crash: (node) => (node === undefined ? '多个节点宕机' : `节点 ${node} 宕机`),
    stop: (node) => (node === undefined ? '多个节点停止' : `节点 ${node} 停止`),
    violation: '违规',
    restart: '重启',
    partition: '分区',
    cut: '链路断开',
    refused: '被拒绝',
    heal: '恢复网络',
    write: '写入',
    writes: '多次写入',
    read: '读取',
    typed: '命令',
    timeout: '超时',
    snapshot: '快照',
    fault: '故障',
    disk: (node, fsync) => `磁盘 ${node}：${duration(fsync)}`,
    split: '分裂',
    pause: '暂停',
    resume: '恢复运行',
    machine: '新节点',
    network: '网络',
    deliver: '投递',
    drop: '丢弃',
    'change-proposed': '成员变更',
    transfer: '转移领导权',
    bookmark: '书签',
    scene: '一幕',
    breakpoint: '断点',
  },
  outage: (length, isOver) => `服务中断：${isOver ? '' : '已持续 '}${duration(length)}`,
  bookmark: (name) => `书签：${name}`,
  breakpoint: '已在断点处暂停',
};
