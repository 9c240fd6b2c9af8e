/** Sources of regular expressions for the ways in which a Chinese sentence names nodes and log entries. */
export const MENTIONS_ZH = {
  node: String.raw`节点 \d+(?:(?:, |、| 和 )\d+)*`,
  entry: String.raw`(?:日志)?条目 \d+(?: [到至] \d+)?`,
  range: ' [到至] ',
} as const;
