/** Prints the table of played presets as JSON, for played-presets.ts. */
import { playPresets } from './play-presets.ts';

console.log(JSON.stringify(await playPresets()));
