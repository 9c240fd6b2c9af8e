/** Chinese: a site's menu, the table of sites, and their fields in New cluster. */
import type { SiteWords } from './en.ts';

export const SITES_ZH: SiteWords = {
  actions: { crash: '使站点宕机', restart: '重启站点', isolate: '隔离站点', lead: '把领导者移到这里' },
  whichMayFail: '哪个站点可以失效？',
  columns: { site: '站点', voters: '投票成员', commit: '它领导时的提交', lost: '它失效后' },
  remaining: (count, voters) => `${voters} 个剩 ${count} 个`,
  joint: (shares) => shares.join('，'),
  survives: (remaining, time) => `${remaining}：提交需 ${time}`,
  stops: (remaining) => `${remaining}：无法提交`,
  twoSites: '两个站点中，总有一个拥有至少一半的投票成员，它一失效，集群就会停止。',
  atLeast: '提交至少需要表中的时间，即到最近多数派的一次往返。',
  field: '站点',
  fieldMeans: '数据中心或可用区，每一个都可能整体失效。',
  layouts: {
    one: '单个站点',
    zones: '同城三个可用区',
    two: '两个数据中心（3 + 2）',
    three: '三个数据中心（2 + 2 + 1）',
    continents: '三个大洲（2 + 2 + 1）',
    own: '自定义布局',
  },
  nameOf: (position) => `第 ${position} 个站点的名称`,
  badName: '名称以文字开头，后面最多再跟 11 个文字、数字或连字符，且不能是“inside”。',
  sameName: '另一个站点已经使用了这个名称。',
  votersIn: (name) => `${name} 的投票成员`,
  learnersIn: (name) => `${name} 的学习者`,
  tooManyNodes: (most) => `有站点的集群启动时最多有 ${most} 个节点。`,
  add: '添加站点',
  remove: (name) => `移除 ${name}`,
  roundTrips: '往返时间（ms）',
  raised: (time) => `按照 etcd 的建议，选举超时已提高到 ${time}，即最长往返时间的十倍。`,
  timeout: {
    'below-advice': (time) => `你设置的选举超时 ${time} 低于 etcd 建议的十倍往返时间。`,
    'too-short': (time) => `你设置的选举超时 ${time} 不足两倍往返时间，选举会经常失败。`,
  },
  clusterName: (voters) => `${voters.length} 个站点，${voters.join(' + ')} 个投票成员`,
};
