/** Reads and writes links, and looks up presets. The codec and each preset are fetched on first use: the first page needs neither. */
import type { ProgramLoader } from '#node';
import { type Decoded, type LinkContent, type PresetLookup, type RunOptions, repairFragment, type Scenario } from '#scenario';
import type { FrameNumber } from '#sim';
import { Part } from '../part.ts';
import type { Lease } from '../workers/lease.ts';
import type { RunStore } from './kept-runs.ts';
import type * as Codec from './link-codec.ts';
import { loadedPreset, loadPreset } from './presets.ts';
import type { Saved, SaveSlot } from './saved.ts';

/** The codec, or code that a preset needs, could not be fetched. The operation had no effect and can be repeated. */
export class NotFetched extends Error {}

const importCodec = (): Promise<typeof Codec> => import('./link-codec.ts');

/** The codec with everything that is needed to play some presets. */
interface LoadedCodec {
  readonly codec: typeof Codec;
  readonly options: RunOptions;
  readonly presets: PresetLookup;
}

/** Every method but `whenAvailable` rejects with `NotFetched` if code cannot be fetched. */
export class Links {
  readonly #loadProgram: ProgramLoader;
  /** One retry loop for each preset id, however many callers wait for it. */
  readonly #retries = new Map<string, Part<LoadedCodec>>();

  constructor(loadProgram: ProgramLoader) {
    this.#loadProgram = loadProgram;
  }

  /** Resolves once the codec, and any code that `fragment` needs, has been fetched. Retries for as long as the network is down. */
  async whenAvailable(fragment: string): Promise<void> {
    const id = presetIdIn(fragment);
    const part = this.#retries.get(id) ?? new Part(() => this.#load([id]));
    this.#retries.set(id, part);
    await part.fetch();
  }

  /** Decodes a link, or the name of a run that this tab has stored. */
  async decodeAddress(fragment: string, runs: RunStore | undefined): Promise<Decoded<LinkContent>> {
    const link = (await this.#load([])).codec.storedLink(fragment, runs) ?? fragment;
    const { codec, presets } = await this.#load([presetIdIn(link)]);
    const place = codec.decodePlace(fragment, runs, presets);
    if (!place.ok || place.value.step !== undefined || place.value.versus !== undefined) return place;
    // The bare address of a rule opens its pair.
    const versus = loadedPreset(presetIdIn(link))?.head().versus;
    return versus === undefined ? place : { ok: true, value: { ...place.value, versus } };
  }

  /** Encodes a run for the address bar; see `encodePlace`. */
  async encodeAddress(content: LinkContent, runs: RunStore | undefined, current: string): Promise<string | undefined> {
    const { codec, presets } = await this.#load([content.scenario.name]);
    return codec.encodePlace(content, runs, current, presets);
  }

  /** Encodes a link that can be shared. */
  async encodeLink(content: LinkContent): Promise<string> {
    const { codec, presets } = await this.#load([content.scenario.name]);
    return codec.encodeLink(content, presets);
  }

  async encodeBranches(branches: readonly LinkContent[]): Promise<readonly string[]> {
    const { codec, presets } = await this.#load(branches.map(({ scenario }) => scenario.name));
    return codec.encodeEnds(branches, presets);
  }

  async decodeBranches(links: readonly string[]): Promise<readonly Decoded<LinkContent>[]> {
    const { codec, presets } = await this.#load(links.map(presetIdIn));
    return links.map((link) => codec.decodeEnd(link, presets));
  }

  /** Returns the preset with `seed`, or with its own seed if that is undefined. Returns undefined if there is no such preset. */
  async presetScenario(id: string, seed: number | undefined): Promise<Scenario | undefined> {
    return (await this.#load([id])).presets(id, seed);
  }

  /** Returns the frame of a preset's first scene; undefined for any other scenario. */
  async presetStart(scenario: Scenario): Promise<FrameNumber | undefined> {
    const { options } = await this.#load([scenario.name]);
    return loadedPreset(scenario.name)?.start(scenario, options);
  }

  async #load(presetIds: readonly string[]): Promise<LoadedCodec> {
    try {
      const codec = await importCodec();
      const sources = (await Promise.all(presetIds.map(loadPreset))).filter((source) => source !== undefined);
      const needed = await Promise.all(sources.map((source) => codec.loadRunOptions(source.head(), this.#loadProgram)));
      const programs = needed.flatMap(({ program }) => program ?? []);
      const options: RunOptions = { program: new Set(programs).size > 1 ? Object.assign({}, ...programs) : programs[0] };
      return { codec, options, presets: (id, seed) => loadedPreset(id)?.scenario(seed, options) };
    } catch (error) {
      throw new NotFetched('The link codec or the code of a preset could not be fetched.', { cause: error });
    }
  }
}

/** Returns the part of a fragment that names a preset, if it names one. */
function presetIdIn(fragment: string): string {
  return repairFragment(fragment).replace(/^#|\?.*$/gs, '');
}

/** Returns a function that sends a save to the other tabs, or undefined if the codec cannot be fetched. */
export async function openSaveLine(own: SaveSlot, lease: Lease): Promise<((saved: Saved) => void) | undefined> {
  return (await importCodec().catch(() => undefined))?.saveLine(own, lease);
}
