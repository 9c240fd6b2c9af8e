/** Chinese: what the slides of a run add for a student who knows only the basic algorithm. */
import type { Words } from '#view/text';
import type { STORY_EN } from './en.ts';

export const STORY_ZH: Words<typeof STORY_EN> = {
  preVote: '启用 PreVote 时，节点先请求预投票，只有多数派愿意投票给它，才发起选举。',
  checkQuorum: '启用 CheckQuorum 时，领导者收不到多数派的消息就会退位。',
  changedRule: (title) => `两次运行中，有一次不遵循 Raft。${title}。`,
  campaigned: (node, term, hasTimedOut) => `节点 ${node} ${hasTimedOut ? '超时后' : ''}发起了任期 ${term} 的选举。`,
  passedOn: (node, leader) => `节点 ${node} 采用了该任期，它的消息此时到达节点 ${leader}。`,
  stepsDown: '领导者发现更高的任期时，会成为跟随者。',
};
