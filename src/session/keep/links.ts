/**
 * Links, read and written, and presets by their names. The codec and the library are fetched when the first of them is asked for: the first picture of a
 * first visit needs none.
 */
import type { Decoded, LinkContent, Scenario } from '#scenario';
import type { FrameNumber } from '#sim';
import type { Lease } from '../machines/lease.ts';
import { Part } from '../part.ts';
import type { RunStore } from './kept-runs.ts';
import type * as Codec from './link-codec.ts';
import type { Saved, SaveSlot } from './saved.ts';

/** A request for the codec was lost: what needed it did nothing, and can be asked for again. */
export class NotFetched extends Error {}

const load = (): Promise<typeof Codec> => import('./link-codec.ts');
const part = new Part(() => codec());

/** `place`: a link, or the name of a preset, that is to be opened with it. */
async function codec(place = ''): Promise<typeof Codec> {
  try {
    const code = await load();
    await code.preparePresets(place.replace(/^#|\?.*$/gs, ''));
    return code;
  } catch (error) {
    throw new NotFetched('the codec of links', { cause: error });
  }
}

/** Resolves when the codec is here, and whatever this place needs besides, however long the network is away. */
export async function codecIsHere(place?: string): Promise<void> {
  await (place === undefined ? part : new Part(() => codec(place))).fetch();
}

/** A link, or what stands for a run that this tab keeps. */
export async function decodePlace(fragment: string, runs: RunStore | undefined): Promise<Decoded<LinkContent>> {
  return (await codec(fragment)).decodePlace(fragment, runs);
}

export async function encodePlace(content: LinkContent, runs: RunStore | undefined, at: string): Promise<string | undefined> {
  return (await codec()).encodePlace(content, runs, at);
}

export async function encodeLink(content: LinkContent): Promise<string> {
  const { encodeLink: encode, presetScenario: preset } = await codec();
  return encode(content, preset);
}

export async function encodeEnds(ends: readonly LinkContent[]): Promise<readonly string[]> {
  return (await codec()).encodeEnds(ends);
}

export async function decodeEnds(links: readonly string[]): Promise<readonly Decoded<LinkContent>[]> {
  const codecs = await Promise.all(links.map(codec));
  return links.map((link, i) => (codecs[i] as typeof Codec).decodeEnd(link));
}

/** Undefined where the codec cannot be fetched: then nobody is told. */
export async function openSaveLine(own: SaveSlot, lease: Lease): Promise<((saved: Saved) => void) | undefined> {
  return (await codec().catch(() => undefined))?.saveLine(own, lease);
}

/** `seed` undefined: the preset's own. Undefined: there is no such preset. */
export async function presetScenario(id: string, seed: number | undefined): Promise<Scenario | undefined> {
  return (await codec(id)).presetScenario(id, seed);
}

/** Returns the frame of a preset's first scene; undefined for any other scenario. */
export async function presetStart(scenario: Scenario): Promise<FrameNumber | undefined> {
  return (await codec()).presetStart(scenario);
}
