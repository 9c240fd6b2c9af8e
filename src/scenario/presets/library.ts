/**
 * The presets: the scenario files beside this one. A new file is a new preset: its head says its title, its summary and its chapter, and it ends
 * with its Chinese.
 *
 * `npm run scenario -- src/scenario/presets/*.raft` asks whether each still tells what it says.
 */

import type { ProgramLoader } from '#node';
import type { BreakId } from '#raft';
import type { FrameNumber, RunOptions } from '#sim';
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { firstSceneFrame, preparePlay, scenarioOfFile } from '../file/run.ts';
import { loadRunOptions } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import type { StageView } from '../stage-view.ts';
import { playedPreset } from './played.ts';
import { TEXTS } from './texts.ts';

/** In the order in which they are listed. */
export const CHAPTERS = [
  'elections',
  'replication',
  'partitions',
  'membership',
  'snapshots',
  'reads',
  'disks',
  'etcd',
  'regions',
  'large',
  'bugs',
] as const;
export type ChapterName = (typeof CHAPTERS)[number];

export interface Preset {
  /** Its file is named like it. Part of links: it never changes. */
  readonly id: string;
  readonly text: string;
  readonly chapter: ChapterName;
}

/** By chapter; the first is the one that opens where nothing else is asked for. */
export const PRESETS: readonly Preset[] = Object.entries(TEXTS)
  .map(([path, text]) => ({ id: path.slice('./'.length, -'.raft'.length), text, ...placeOf(text) }))
  .sort((a, b) => CHAPTERS.indexOf(a.chapter) - CHAPTERS.indexOf(b.chapter) || a.place - b.place)
  .map(({ id, text, chapter }) => ({ id, text, chapter }));

/** Read from the head alone, since a list is drawn before most files are read. */
function placeOf(text: string): { readonly chapter: ChapterName; readonly place: number } {
  const [, name, place] = /^chapter: ([a-z]+) (\d+)$/m.exec(text) ?? [];
  return { chapter: CHAPTERS.find((chapter) => chapter === name) ?? 'bugs', place: Number(place) };
}

/** Reads each file once; gives undefined if there is no such preset. */
function reader(partOf: (text: string) => string): (id: string) => ScenarioFile | undefined {
  const files = new Map<string, ScenarioFile>();
  return (id) => {
    const known = files.get(id);
    const preset = PRESETS.find((candidate) => candidate.id === id);
    if (known !== undefined || preset === undefined) return known;
    const read = readScenarioFile(partOf(preset.text));
    if (!read.ok) throw new Error(`${id}.raft, line ${read.problems[0]?.line}: ${read.problems[0]?.code}`);
    files.set(id, read.file);
    return read.file;
  };
}

export const presetFile = reader((text) => text);

/** Without its steps, in a third of the time: a list needs those of all presets at once. */
export const presetHead = reader((text) => text.replace(/^steps:\n(?: {2}.*\n)*/m, ''));

export interface PresetWords {
  readonly title: string;
  readonly summary: string;
  /** The names of its beats. */
  readonly scenes: readonly string[];
}

/** Undefined if there is no such preset. */
export function presetWords(id: string, language: string): PresetWords | undefined {
  const head = presetHead(id);
  if (head === undefined) return undefined;
  const said = (text: string, more: string) => (language === 'zh' && head.zh.get(text)) || [text, more];
  const [title = '', summary = ''] = said(head.title, head.summary);
  return { title, summary, scenes: beatNames(id).map((name) => said(name, '')[0] ?? '') };
}

function beatNames(id: string): readonly string[] {
  const { text = '' } = PRESETS.find((preset) => preset.id === id) ?? {};
  return [...text.matchAll(/^ {2}(?:\w.*: )?beat "([^"]*)"/gm)].map(([, name = '']) => name);
}

/** Returns the view in the head of a preset. The page shows it until the scenes are known. */
export function presetView(id: string): StageView | undefined {
  return presetHead(id)?.view;
}

/** Returns the frame at which a preset opens: its first scene. Undefined if the scenario is not that preset, or has no scene. */
export function presetStart(scenario: Scenario, options?: RunOptions): FrameNumber | undefined {
  const { name, seed } = scenario;
  const file = presetFile(name);
  if (
    file === undefined ||
    JSON.stringify(presetScenario(name, seed === file.seed ? undefined : seed, options)) !== JSON.stringify(scenario)
  )
    return undefined;
  return playedPreset(file, seed)?.beats[0]?.frame ?? firstSceneFrame({ ...file, seed }, options);
}

/** The bug that an implementation has really had by breaking that rule, as a run with this one rule broken. */
export function realBugOf(rule: BreakId): string | undefined {
  return PRESETS.find(({ id, chapter }) => chapter === 'bugs' && presetHead(id)?.cluster.brokenRules.includes(rule))?.id;
}

/** @deprecated Regions need no preparation. For etcd, pass the result of `loadPresetOptions` to the function that plays the preset. */
export async function preparePresets(id?: string): Promise<void> {
  const heads = PRESETS.filter((preset) => id === undefined || preset.id === id).map((preset) => presetHead(preset.id));
  await Promise.all(heads.map(async (head) => head && preparePlay(head)));
}

/** Returns the options that playing the preset `id` needs. They are empty if there is no such preset. */
export async function loadPresetOptions(id: string, loadProgram: ProgramLoader): Promise<RunOptions> {
  const head = presetHead(id);
  return head === undefined ? {} : loadRunOptions(head, loadProgram);
}

/** A cached result is valid only for the program that produced it. */
interface CachedPreset extends RunOptions {
  readonly scenario: Scenario;
}

/** Played ones: links, sharing and reseeding ask for the same few again and again. */
const own = new Map<string, CachedPreset>();
/** With another seed than their own, newest last; as many as KEPT. */
const reseeded = new Map<string, CachedPreset>();
const KEPT = 32;

/**
 * The preset `id` as a scenario, with its own seed or another one; undefined if there is no such preset.
 * Throws if the preset runs etcd and `options.program` is missing.
 */
export function presetScenario(id: string, seed: number | undefined, options: RunOptions = {}): Scenario | undefined {
  const file = presetFile(id);
  if (file === undefined) return undefined;
  const program = file.cluster.etcd || file.cluster.algorithm !== undefined ? options.program : undefined;
  const key = seed === undefined ? id : `${id} ${seed}`;
  const played = seed === undefined ? own : reseeded;
  const known = played.get(key);
  if (known !== undefined && known.program === program) return known.scenario;
  const scenario = playedPreset(file, seed)?.scenario ?? scenarioOfFile(seed === undefined ? file : { ...file, seed }, { program });
  played.set(key, { scenario, program });
  const [oldest] = reseeded.keys();
  if (oldest !== undefined && reseeded.size > KEPT) reseeded.delete(oldest);
  return scenario;
}
