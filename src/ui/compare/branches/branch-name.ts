/** Names the branches so that they can be told apart. */
import type { Act } from '#scenario';
import type { Branch, Session } from '#session';
import type { FrameNumber } from '#sim';
import type { Catalogue } from '#view/text';
import { actText } from '#view/time';

const keyOf = ({ after, command }: Act): string => JSON.stringify([after, command]);

/** Returns the branch's first command that no other branch shares, or else its last. */
export function distinctiveAct(branch: Pick<Branch, 'acts' | 'parted'>, all: readonly Pick<Branch, 'acts' | 'parted'>[]): Act | undefined {
  const sharedCount = (other: Pick<Branch, 'acts'>): number => {
    const differing = branch.acts.findIndex((act, at) => other.acts[at] === undefined || keyOf(act) !== keyOf(other.acts[at]));
    return differing < 0 ? branch.acts.length : differing;
  };
  const siblings = all.filter((other) => other !== branch && other.parted === branch.parted);
  return branch.acts[Math.max(0, ...siblings.map(sharedCount))] ?? branch.acts.at(-1);
}

/** Returns the command by which a branch is known, and the step after which it was given. */
export function branchLabel(text: Catalogue, session: Session, branch: Branch): { readonly command: string; readonly step: FrameNumber } {
  const act = distinctiveAct(branch, session.branches());
  if (act === undefined) return { command: text.time.branches.noActs, step: branch.parted };
  const sentence = actText(text, act.command, session.frame(branch.parted), session.setup());
  return { command: sentence.replace(/[.。]$/, ''), step: act.after };
}

export function branchName(text: Catalogue, session: Session, branch: Branch): string {
  const { command, step } = branchLabel(text, session, branch);
  return `${command}, ${text.time.branches.parted(step)}`;
}
