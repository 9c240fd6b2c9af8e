/** A branch is not derived from the first run, so each new command is added to it. */
import { branchVersus, type Scenario, type Transfer, transferToBranch, type Versus } from '#scenario';
import type { FrameNumber, Pair, VirtualTime } from '#sim';
import type { SessionParts } from '../playback/session-parts.ts';
import { actsUpTo, lastCommonFrame } from '../run/acts.ts';
import type { AnySession } from '../session.ts';
import { update } from '../state/store.ts';

/** The comparison before the first run changed. */
interface Previous {
  readonly versus: Versus;
  readonly text: string;
  readonly source: Scenario;
  /** The frames that were shown, and how far the branch's clock was ahead there. */
  readonly shown: Pair<FrameNumber>;
  readonly delay: VirtualTime;
}

/** Updates the session's `versus` after its run has changed, and returns what became of the new commands. */
export async function addCommandsToBranch(session: AnySession, { run }: SessionParts, previous: Previous): Promise<Transfer | undefined> {
  const { versus, text, source, shown, delay } = previous;
  if (versus.type !== 'branch' || session.store.getState().versus !== text) return undefined;
  const scenario = run.scenario();
  const kept = actsUpTo(scenario, lastCommonFrame(source, scenario)).length;
  // Any other change, such as a fork, leaves the branch as it is.
  if (scenario.acts[kept]?.after !== shown[0]) return undefined;
  const branch = versus.scenario;
  const place = { branch, after: shown[1], delay };
  const { program } = run.simulated().engine;
  const transfer = await run.inSlices(transferToBranch(run.played(), scenario.acts.length - kept, place, { program }));
  if (transfer === undefined) return undefined;
  session.amendVersus(await branchVersus(transfer.scenario));
  // The commands that both runs had are already counted.
  const replaced = branch.acts.length - actsUpTo(branch, Math.max(shown[1], lastCommonFrame(source, branch))).length;
  update(session.store, { replacedCommands: session.store.getState().replacedCommands + replaced });
  return transfer;
}
