/** Decides which region of a Multi-Raft run is shown. */
import type { RegionRun } from '../run/region-run.ts';
import type { SessionStore } from '../state/store.ts';
import type { Player } from './player.ts';
import type { Stepper } from './stepper.ts';

/** Shows the chosen region, or else that of the step. */
export function showRegion(run: RegionRun, player: Player, stepper: Stepper, store: SessionStore): void {
  const { chosenRegion, region: before, cursor, selection, steppedFrom } = store.getState();
  run.look(chosenRegion ?? stepper.followedRegion(cursor) ?? run.region);
  const { region } = run;
  // Undo may have returned to a run without the chosen region.
  if (chosenRegion !== null && chosenRegion !== region) {
    store.setState({ chosenRegion: null });
    return showRegion(run, player, stepper, store);
  }
  if (region === before) return;
  store.setState({ region, selection: selection?.type === 'node' ? selection : null });
  // The region has moments of its own.
  player.show(player.cursor(), player.now(), steppedFrom);
}
