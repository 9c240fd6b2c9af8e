/** The effect of a log entry on the configuration. */
import type { Rules } from '../rules.ts';
import type { ConfState, Entry } from '../types.ts';
import { changeConfig } from './confchange.ts';
import { decodeConfChange } from './confchange-codec.ts';

/** Returns `config` itself if the entry is no membership change, or an impossible one. */
export function configAfter(config: ConfState, entry: Entry, rules: Rules): ConfState {
  const change = entry.type === 'EntryNormal' ? undefined : decodeConfChange(entry);
  const changed = change && changeConfig(config, change, rules);
  return changed?.ok ? changed.config : config;
}
