/** Chinese: the history of client calls and whether it is linearizable. */
import type { Words } from '#view/text';
import type { HISTORY_EN } from './en.ts';

export const HISTORY_ZH: Words<typeof HISTORY_EN> = {
  title: '客户端历史',
  open: '客户端历史：是否线性一致？',
  about: '线性一致：每次调用看起来都在其发起与响应之间的某一瞬间生效。',
  range: (calls, head) => `截至运行末尾（第 ${head} 步）共 ${calls} 次调用。`,
  empty: '暂无客户端请求。',
  client: (id) => `客户端 ${id}`,

  keys: '键',
  allKeys: '所有键',
  key: (key, verdict) => `${key}：${verdict}`,
  verdict: {
    linearizable: '线性一致',
    illegal: '非线性一致',
    unknown: '未知',
    checking: '检查中',
    failed: '未检查',
  },
  meanwhile: {
    checking: '正在搜索合法的线性化顺序。',
    failed: '检查器已停止或不可用。',
  },
  again: '重新检查',
  allPlaced: (placed, out) =>
    placed === 0
      ? '没有确定已生效的调用，因此无需排序。'
      : `${placed} 次调用可排成一个能解释所有响应的顺序${out === 0 ? '' : `；另有 ${out} 次调用没有响应，可能未生效`}。`,
  allKeysPlaced: (keys) => `${keys} 个键都存在能解释所有响应的顺序。`,
  tooMany: (budget) => `搜索需要超过 ${budget.toLocaleString('en')} 个配置，已达内存上限，无法判定。`,
  show: (step) => `显示第 ${step} 步`,

  label: {
    put: (key, value) => `put ${key}=${value}`,
    get: (key) => `get ${key}`,
    found: (key, value) => `get ${key} → ${value}`,
    delete: (key) => `del ${key}`,
    append: (key, value) => `${key}+=${value}`,
    local: (read) => `本地 ${read}`,
    cas: (key, expect, value) => `cas ${key} ${expect}→${value}`,
    absent: '∅',
    end: { refused: ' ✗', unknown: ' ?', pending: ' …' },
  },

  figure: '各客户端的调用时间线',
  hint: '方向键在调用之间移动，回车转到对应步骤。',
  rest: '悬停在调用上查看详情，点击转到对应步骤。数字表示一种合法的线性化顺序。',
  asked: (op, client, step, time) => `客户端 ${client} 的 ${op}：第 ${step} 步（${time}）发起。`,
  ended: (answer, step, time) => `第 ${step} 步（${time}）响应：${answer}。`,
  waits: '尚无响应。',
  place: (place) => `在线性化顺序中排第 ${place}。`,
  noPlace: '第一个无法线性化的调用。',
  unplaced: {
    answered: '',
    refused: '该调用未生效，不计入历史。',
    unknown: '它可能在此后任何时刻生效，也可能从不生效。',
    pending: '',
  },

  why: {
    answered: (op, client, step, said) => `客户端 ${client} 的 ${op}（第 ${step} 步发起）返回：${said}。`,
    found: (value) => (value === null ? '键不存在' : `值为 ${value}`),
    replaced: (value) => (value === null ? '该键原先不存在' : `原值为 ${value}`),
    mismatched: (value) => (value === null ? '键已存在' : `值不是 ${value}`),
    meets: (placed, key, value) =>
      `${placed === 0 ? '没有调用能排在它之前，而初始时' : `最长的合法顺序中，它之前有 ${placed} 次调用，此时`}${
        value === null ? `键 ${key} 不存在` : ` ${key} 为 ${value}`
      }。`,
    over: (op, client, ended, asked) => `客户端 ${client} 的 ${op} 在第 ${ended} 步已完成，而此调用在第 ${asked} 步才发起。`,
    placed: (op, client, place) => `这是客户端 ${client} 的 ${op}（顺序中第 ${place} 个）的结果。`,
    nobody: (key) => `这些调用都没有修改 ${key}。`,
    none: '不存在能解释所有响应的顺序。',
  },

  table: {
    show: '以表格显示',
    place: '顺序',
    client: '客户端',
    call: '调用',
    asked: '发起',
    ended: '响应',
    step: (step, time) => `第 ${step} 步，${time}`,
    more: (left) => `还有 ${left} 次`,
    none: '–',
  },
};
