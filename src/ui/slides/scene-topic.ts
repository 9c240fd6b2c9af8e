/** Finds the topic of a scene from the Raft terms in its text, so that a lesson needs no markup for its slides. */
import type { SlideLayout } from '../state/slide.ts';

export interface SceneText {
  readonly name: string;
  readonly note?: string | undefined;
  readonly question?: { readonly text: string } | undefined;
}

/** The leader's progress table, and the consistency check that updates it. */
const PROGRESS =
  /(next|match) ?index|prevLog|preceding entry|(consistency|log) check|logs match|\bprob(e|es|ing)\b|progress (state|table)|replicate state|\brejections?\b|前一个条目|(一致性|日志)检查|匹配|探测|次拒绝/i;
const MESSAGES = /AppendEntries|RequestVote|InstallSnapshot|\bMsg[A-Z]|\bRPC|message|heartbeat|in flight|消息|心跳|在途/i;

function textOf({ name, note = '', question }: SceneText): string {
  return `${name} ${note} ${question?.text ?? ''}`;
}

export function isAboutProgress(scene: SceneText): boolean {
  return PROGRESS.test(textOf(scene));
}

/** A scene about the consistency check names AppendEntries too, but its subject is in the logs. */
export function isAboutMessages(scene: SceneText): boolean {
  return MESSAGES.test(textOf(scene)) && !isAboutProgress(scene);
}

/** The ring has one size for all `scenes`, so that the picture stays in place between slides. */
export function slideLayoutOf(scenes: readonly SceneText[], scene: SceneText | undefined): SlideLayout {
  return { showsProgress: scene !== undefined && isAboutProgress(scene), hasLargeRing: scenes.some(isAboutMessages) };
}
