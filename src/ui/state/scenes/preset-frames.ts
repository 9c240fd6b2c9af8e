/** How far a run follows the preset whose name it has. */
import type { Scenario } from '#scenario';
import { lastCommonFrame } from '#session';
import type { FrameNumber } from '#sim';

/** The presets whose runs depend on `faithful`. Every other preset has the same frames with and without that option. */
const NEEDS_FAITHFUL: readonly string[] = ['etcd-certificates', 'etcd-gateway', 'etcd-pipeline', 'etcd-stop'];

/** Returns the last frame that a run shares with its preset. A stored link to an etcd preset may lack `faithful`, and keeps its scenes. */
export function lastFrameOfPreset(preset: Scenario, run: Scenario): FrameNumber {
  const ignoresFaithful = preset.cluster.etcd && !NEEDS_FAITHFUL.includes(preset.name);
  return lastCommonFrame(preset, ignoresFaithful ? { ...run, cluster: { ...run.cluster, faithful: true } } : run);
}
