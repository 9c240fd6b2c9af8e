/** Expands the steps `crash site`, `restart site` and `isolate site`. */
import { type Command, type Frame, type SiteSetup, type SiteVerb, siteCommands, sitesAmong } from '#sim';
import { Trouble } from './run-state.ts';
import { findSite } from './sites.ts';

/** Throws if no node of the site has been started. */
export function commandsToSite(setup: SiteSetup, frame: Frame, verb: SiteVerb, name: string): readonly Command[] {
  const started = findSite(sitesAmong(setup, frame.nodes.length), name)?.nodes;
  const [first = 0] = started ?? findSite(setup.sites ?? [], name)?.nodes ?? [];
  if (started === undefined) throw new Trouble('no-machine', `${first}`);
  const commands = siteCommands(frame, verb, started);
  // If nothing would change, the command to one node gets the usual warning.
  return commands.length > 0 || verb === 'isolate' ? commands : [{ type: verb, node: first }];
}
