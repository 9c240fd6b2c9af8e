/** Reads and writes links, and looks up presets. The codec and each preset are fetched on first use: the first page needs neither. */
import type { ProgramLoader } from '#node';
import type { Decoded, LinkContent, PresetLookup, RunOptions, Scenario } from '#scenario';
import type { FrameNumber } from '#sim';
import { fetchCode, untilFetched } from '../not-fetched.ts';
import type { LinkDecoder, RunStore } from './kept-runs.ts';
import type * as Codec from './link-codec.ts';
import { loadedPreset, loadPreset } from './presets.ts';

const importCodec = (): Promise<typeof Codec> => import('./link-codec.ts');

/** The codec with everything that is needed to play some presets. */
interface LoadedCodec {
  readonly codec: typeof Codec;
  readonly options: RunOptions;
  readonly presets: PresetLookup;
}

interface LoadedDecoder {
  readonly codec: typeof Codec;
  readonly decode: LinkDecoder;
}

/** A name that may be the id of a preset, and the seed with which it is played. Undefined stands for the preset's own seed. */
interface PresetRun {
  readonly name: string;
  readonly seed: number | undefined;
}

/** Every method rejects with `NotFetched` if code cannot be fetched. Encoding needs only the codec. */
export class Links {
  readonly #loadProgram: ProgramLoader;

  constructor(loadProgram: ProgramLoader) {
    this.#loadProgram = loadProgram;
  }

  /** Decodes a link, or the name of a run that this tab has stored. */
  async decodeAddress(fragment: string, runs: RunStore | undefined): Promise<Decoded<LinkContent>> {
    const link = (await this.#load([])).codec.storedLink(fragment, runs) ?? fragment;
    const { codec, decode } = await this.#loadFor([link]);
    const place = codec.decodePlace(fragment, runs, decode);
    if (!place.ok || place.value.step !== undefined || place.value.versus !== undefined) return place;
    // The bare address of a rule opens its pair.
    const versus = loadedPreset(codec.needsOfLink(link).preset)?.head().versus;
    return versus === undefined ? place : { ok: true, value: { ...place.value, versus } };
  }

  /** Encodes a run for the address bar; see `encodePlace`. */
  async encodeAddress(content: LinkContent, runs: RunStore | undefined, current: string): Promise<string | undefined> {
    const { codec, presets } = await this.#loadEncoder([content]);
    return codec.encodePlace(content, runs, current, presets);
  }

  /** Encodes a link that can be shared. */
  async encodeLink(content: LinkContent): Promise<string> {
    const { codec, presets } = await this.#loadEncoder([content]);
    return codec.encodeLink(content, presets);
  }

  async encodeBranches(branches: readonly LinkContent[]): Promise<readonly string[]> {
    const { codec, presets } = await this.#loadEncoder(branches);
    return codec.encodeEnds(branches, presets);
  }

  async decodeBranches(links: readonly string[]): Promise<readonly Decoded<LinkContent>[]> {
    const { codec, decode } = await this.#loadFor(links);
    return links.map((link) => codec.decodeEnd(link, decode));
  }

  /** Returns the preset with `seed`, or with its own seed if that is undefined. Returns undefined if there is no such preset. */
  async presetScenario(id: string, seed: number | undefined): Promise<Scenario | undefined> {
    return (await this.#load([{ name: id, seed }])).presets(id, seed);
  }

  /** Returns the frame of a preset's first scene; undefined for any other scenario. */
  async presetStart(scenario: Scenario): Promise<FrameNumber | undefined> {
    const { options } = await this.#load([scenario]);
    return loadedPreset(scenario.name)?.start(scenario, options);
  }

  /** Starts to download the preset that a scenario is named after, whose scenes the page will ask for. */
  prefetchPreset(scenario: Scenario): void {
    // The code that needs the preset reports a failure.
    this.#load([scenario]).catch(() => undefined);
  }

  async #loadFor(links: readonly string[]): Promise<LoadedDecoder> {
    const { codec } = await this.#load([]);
    const needs = links.map(codec.needsOfLink);
    const { presets } = await this.#load(needs.map(({ preset, seed }) => ({ name: preset, seed })));
    return { codec, decode: await fetchCode(() => codec.loadDecoder(needs, presets)) };
  }

  /** A preset only makes a link shorter. While it cannot be fetched, the link holds the whole run, so that the run is still saved. */
  #loadEncoder(contents: readonly LinkContent[]): Promise<Pick<LoadedCodec, 'codec' | 'presets'>> {
    const scenarios = contents.map(({ scenario }) => scenario);
    return this.#load(scenarios).catch(async () => ({ codec: await fetchCode(importCodec), presets: () => undefined }));
  }

  #load(runs: readonly PresetRun[]): Promise<LoadedCodec> {
    return fetchCode(async () => {
      const codec = await importCodec();
      // The branches of a run all name the same preset.
      const distinct = [...new Map(runs.map((run) => [`${run.name} ${run.seed}`, run])).values()];
      const loaded = await Promise.all(distinct.map(({ name, seed }) => loadPreset(name, seed)));
      const sources = loaded.filter((source) => source !== undefined);
      const needed = await Promise.all(sources.map((source) => codec.loadRunOptions(source.head(), this.#loadProgram)));
      const programs = needed.flatMap(({ program }) => program ?? []);
      const options: RunOptions = { program: new Set(programs).size > 1 ? Object.assign({}, ...programs) : programs[0] };
      return { codec, options, presets: (id, seed) => loadedPreset(id)?.scenario(seed, options) };
    });
  }
}

/** Resolves to a function that sends a save to the other tabs, as soon as the codec can be fetched. */
export async function openSaveLine(...parts: Parameters<typeof Codec.saveLine>): Promise<ReturnType<typeof Codec.saveLine> | undefined> {
  return (await untilFetched(() => fetchCode(importCodec)))?.saveLine(...parts);
}
