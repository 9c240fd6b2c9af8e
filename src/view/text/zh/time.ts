/** Chinese: moving through time: kinds of steps, bookmarks, branches. */
import type { StepKind } from '../../time/step-kinds.ts';
import type { Words } from '../catalogue.ts';
import type { TIME_EN } from '../en/time.ts';
import type { TIME_NOTICES_EN } from '../en/time-notices.ts';
import { breakpointNameZh } from './breakpoints.ts';

const KINDS: Record<StepKind, string> = {
  event: '事件',
  moment: '标题事件',
  delivery: '投递',
  node: '该节点的事件',
  role: '角色变化',
  term: '任期',
  commit: '提交',
  'entry-commits': '该条目的提交',
  'entry-applies': '该条目的应用',
  rest: '空闲状态',
  violation: '违规',
};

/** What a search by name was for; a name that is no kind of step is a step's number. */
const looked = (name: string): string =>
  Object.hasOwn(KINDS, name) ? KINDS[name as StepKind] : name === 'outcome' ? '结果' : '这样的步骤';

export const TIME_ZH: Words<typeof TIME_EN> = {
  kind: KINDS,
  means: {
    event: '任意事件',
    moment: '投票、当选、提交、宕机',
    delivery: '一条消息送达',
    node: '在所选节点上',
    role: '节点改变角色、停止或启动',
    term: '最高任期增大',
    commit: '最高提交索引增大',
    'entry-commits': '所选条目，在其节点上',
    'entry-applies': '所选条目，在其节点上',
    rest: '没有传输中的消息，也没有未完成的磁盘写入',
    violation: '某项性质被违反',
  },
  needs: { node: '请先选择一个节点。', entry: '请先选择日志中的一个条目。' },
  nextOf: (kind) => `下一个：${KINDS[kind]}`,
  previousOf: (kind) => `上一个：${KINDS[kind]}`,
  steps: '按类型前进',
  choose: '步骤类型',
  searchedTo: (step) => `已到 ${step} 步`,
  stopLooking: '停止查找',
  branches: {
    title: '分支',
    none: '回到之前的步骤并做出更改后，原来的运行会作为分支保留在这里。',
    parted: (step) => `第 ${step} 步之后`,
    noActs: '没有任何操作',
    more: (count) => `还有 ${count} 项操作`,
    length: (steps) => `长 ${steps} 步`,
    switchTo: '切换',
    switchOf: (name) => `切换到分支：${name}`,
    compare: '对比',
    compareOf: (name) => `与分支比较：${name}`,
  },
  bookmarks: {
    title: '书签',
    none: '暂无书签。按 F2 可为当前步骤添加书签。',
    name: '名称',
    note: '名称 | 演讲者备注：竖线之后的内容只显示在演讲者窗口。',
    put: (step) => `为第 ${step} 步添加书签`,
    removeOf: (step) => `删除${step}的书签`,
    ahead: '（尚未播放）',
    mark: '为当前步骤添加书签',
    unmark: '删除这个书签',
  },
};

export const TIME_NOTICES_ZH: Words<typeof TIME_NOTICES_EN> = {
  'not-within': { text: (name) => `虚拟时间 60 s 内没有：${looked(name)}。`, wayOn: '再次前进可继续查找，或先做出更改。' },
  breakpoint: { text: (written, nameOf) => `断点：${breakpointNameZh(written, nameOf)}。`, wayOn: '点击播放以继续。' },
  'limit-breakpoints': { text: (most) => `已有 ${most} 个断点。`, wayOn: '请先删除一个。' },
  'limit-bookmarks': { text: (most) => `已有 ${most} 个书签。`, wayOn: '请先删除一个。' },
  'link.bad-step': { text: () => '此链接中的步数无效。', wayOn: '运行本身是完整的，已从开头打开。' },
  'link.left-out': { text: () => '此链接中的部分断点、书签或视图设置无法读取，或标题过长。', wayOn: '已将其忽略；运行本身是完整的。' },
  forked: {
    text: (step) => `已在第 ${step} 步分叉，后续操作已丢弃。`,
    wayOn: '点击播放可查看新分支。撤销可恢复原分支；它也列在“断点与分支”中。',
  },
  'nothing-to-fork': {
    text: (step) => `第 ${step} 步之后没有操作，无需分叉。`,
    wayOn: '在此做出任何更改都会产生新分支，原分支会保留。',
  },
  'not-before': { text: (name) => `这一步之前没有：${looked(name)}。`, wayOn: '位置未改变。' },
};
