/** Switches rules in the open run. Its commands keep their meaning, and Undo takes the switch back. */
import type { BreakId } from '#raft';
import type { Session } from '#session';
import type { ClusterSetup } from '#sim';
import { withBrokenRules } from '#view/rulebook';
import { transferSentences } from '#view/step';
import type { Catalogue } from '#view/text';

/** Repeats the run on the changed cluster. A notice names the commands that could not be repeated, or that met another leader. */
export async function changeCluster(session: Session, text: Catalogue, change: (cluster: ClusterSetup) => ClusterSetup): Promise<void> {
  const transfer = await session.changeCluster(change);
  const sentences = transfer === undefined ? [] : transferSentences(text, transfer);
  if (sentences.length > 0) session.store.setState({ notice: { code: 'commands-transferred', detail: text.screen.sentences(sentences) } });
}

export function setBrokenRules(session: Session, text: Catalogue, brokenRules: readonly BreakId[]): Promise<void> {
  return changeCluster(session, text, (cluster) => withBrokenRules(cluster, brokenRules));
}

/** Opens a preset, and breaks the rule unless the preset already does. */
export async function openBroken(shown: Session, text: Catalogue, preset: string, rule: BreakId): Promise<void> {
  const session = shown.forNewRun();
  await session.openPreset(preset);
  if (!session.scenario().cluster.brokenRules.includes(rule)) await setBrokenRules(session, text, [rule]);
}
