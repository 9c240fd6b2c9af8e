import { BuiltPreset, isRuleName, type PlayablePreset } from '#scenario';

/** The page's build adds `built` to each of these modules (scripts/build/played-presets.ts). */
const FILES = import.meta.glob<{ readonly default: string; readonly built?: string }>('../../scenario/presets/*.raft', {
  query: '?raw&played',
});

/** Downloads one preset, with the code that plays it if its run with `seed` is not built in. Resolves to undefined if there is no such preset. */
export async function fetchPreset(id: string, seed: number | undefined): Promise<PlayablePreset | undefined> {
  if (isRuleName(id)) return (await import('./rule-preset.ts')).rulePreset(id);
  const file = await FILES[`../../scenario/presets/${id}.raft`]?.();
  if (file === undefined) return undefined;
  const built = file.built === undefined ? undefined : new BuiltPreset(file.default, file.built);
  if (built?.playsSeed(seed)) return built;
  const { PresetSource } = await import('./scenario-files.ts');
  return new PresetSource(id, file.default, file.built);
}
