/** By preset, the JSON of a `PlayedPreset`. The page's build fills the table (scripts/build/played-presets.ts); everywhere else it is empty. */
export const PLAYED: Readonly<Record<string, string>> = {};
