import type { Branch, Session } from '#session';
import type { Catalogue } from '#view/text';
import { actText } from '#view/time';

/** Says what a branch does first. */
export function branchCommand(text: Catalogue, session: Session, { acts: [first], parted }: Branch): string {
  return first === undefined ? text.time.branches.noActs : actText(text, first.command, session.frame(parted)).replace(/[.。]$/, '');
}

export function branchName(text: Catalogue, session: Session, branch: Branch): string {
  return `${branchCommand(text, session, branch)}, ${text.time.branches.parted(branch.parted)}`;
}
