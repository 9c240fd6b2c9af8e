/**
 * Keeps the slides of users' scenes from before 1.1, when `point` could not name messages or progress and the scene's words chose the layout.
 * Lesson 5 is the only built-in file that depends on this, because its text is part of the released homework.
 */
import type { PointedPart } from '#sim';
import type { SlideScene } from './slide-layout.ts';

/** The leader's progress table, and the consistency check that updates it. */
const PROGRESS =
  /(next|match) ?index|prevLog|preceding entry|(consistency|log) check|logs match|\bprob(e|es|ing)\b|progress (state|table)|replicate state|\brejections?\b|前一个条目|(一致性|日志)检查|匹配|探测|次拒绝/i;

const MESSAGES = /AppendEntries|RequestVote|InstallSnapshot|\bMsg[A-Z]|\bRPC|message|heartbeat|in flight|消息|心跳|在途/i;

export function impliedPoints({ name, note = '', question }: SlideScene): readonly PointedPart[] {
  const text = `${name} ${note} ${question?.text ?? ''}`;
  return PROGRESS.test(text) ? ['progress'] : MESSAGES.test(text) ? ['messages'] : [];
}
