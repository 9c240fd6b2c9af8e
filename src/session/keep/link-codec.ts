/** The chunk that reads and writes links, stores long runs and fetches presets. See links.ts. */
export { encodeLink, loadRunOptions, needsOfLink } from '#scenario';
export { fetchPreset } from './fetch-preset.ts';
export { decodeEnd, decodePlace, encodeEnds, encodePlace, storedLink } from './kept-runs.ts';
export { loadDecoder } from './load-decoder.ts';
export { saveLine } from './save-line.ts';
