/**
 * Scenario and position to and from the fragment of a link.
 *
 *   #leader-crash?seed=7&step=120     a preset as it is in the library
 *   #v1/<payload>?step=120            any other run; payload = base64url(deflate-raw(JSON))
 *   #lesson/v1/<payload>              a user's lesson or challenge; see lesson-link.ts
 *   …&title=Lecture%205               the title that the sender has given the run
 *   …&region=2                        of many Raft groups the one that is shown at every step
 *   …&view=logs                       the view that the user has chosen, in place of the scene's
 *   …&axis=time                       the space-time diagram is drawn in true time
 *   …&versus=preVote+on               a comparison, as in a file; `versus-step` is the second run's step, if not the usual one
 *   …&bp=role:leader:0&mark=120:crash breakpoints and bookmarks, one parameter each
 *   …&beats=<payload>                 all bookmarks, when one of them has a note, a view or a region
 *
 * Decoding first undoes what mail and chat do to links (repair.ts). The fragment never goes to a server.
 * Every link of a released form opens for ever: a new form gets a new `v`.
 */
import { LIMITS } from '#sim';
import type { Bookmark } from '../bookmark.ts';
import { BREAKPOINTS_KEPT, readSet, type SetBreakpoint, writeSet } from '../condition/breakpoint-text.ts';
import { deflate, INFLATED_LIMIT } from '../pack/deflate.ts';
import type { inflate } from '../pack/inflate.ts';
import { readJson } from '../pack/json.ts';
import { type Decoded, problem } from '../problem.ts';
import type { Scenario } from '../scenario.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { formatView, isViewAvailable, parseView, type StageView } from '../stage-view.ts';
import { readBookmarks, writeBookmarks } from './bookmarks.ts';
import { encodeLessonLink, LESSON_PATH, type LinkedLesson } from './lesson-link.ts';
import type { decodeLessonPath } from './read-lesson-link.ts';
import { repairFragment } from './repair.ts';
import { readTitle, writeTitle } from './title.ts';

/**
 * UTF-16 units of a fragment. A run of acts alone stays far below 64 Ki, what chat and mail carry; a disk that was loaded into the run
 * (LIMITS.loadedBytes, incompressible at worst) must come back after a reload too. What it inflates to has a cap of its own.
 */
export const FRAGMENT_LIMIT = 393_216;

/** How long a link may be, in UTF-16 units, and how many bytes it may inflate to. */
export interface LinkLimits {
  readonly fragment: number;
  readonly inflated: number;
}

/** Signs of punctuation that are tried away from the end of a breakpoint. */
const TRAILING_SIGNS = 4;

const MAX_SEED = 0xffff_ffff;
const PACKED_PATH = /^v(\d{1,4})\//;

const SENT: LinkLimits = { fragment: FRAGMENT_LIMIT, inflated: INFLATED_LIMIT };

/** For what this browser has kept itself: any run within LIMITS, its texts in letters of three bytes and incompressible. */
export const KEPT_LIMITS: LinkLimits = { fragment: 2_621_440, inflated: 4_194_304 };

export interface LinkContent {
  readonly scenario: Scenario;
  /** The frame to show; undefined = where the scenario opens by itself. */
  readonly step: number | undefined;
  /** Absent or empty: the scenario's own. */
  readonly title?: string | undefined;
  /** The substep of the Inside view, from 1. */
  readonly substep?: number | undefined;
  /** Of many Raft groups on the same nodes the one to show, from 1; absent: the first. */
  readonly region?: number | undefined;
  /** The user's choice. Absent: the scenario decides. */
  readonly view?: StageView | undefined;
  readonly isTrueTime?: boolean | undefined;
  /** The change of a comparison's second run. It is checked only when the comparison opens. */
  readonly versus?: string | undefined;
  /** The second run's frame. Absent: the one that goes with `step`. */
  readonly versusStep?: number | undefined;
  /** Absent: none. */
  readonly breakpoints?: readonly SetBreakpoint[];
  readonly bookmarks?: readonly Bookmark[];
  /** The user's lesson or challenge that the run belongs to. */
  readonly lesson?: LinkedLesson | undefined;
  /** The title, the view, the region, or some breakpoints or bookmarks of the link could not be read and are left out. */
  readonly leftOut?: boolean;
  /** The link names a step that is no number or out of range. `step` is then undefined. */
  readonly hasBadStep?: boolean;
}

/** A library of scenarios: what `id` is with `seed` (undefined = its own), or undefined if there is no such preset. */
export type PresetLookup = (id: string, seed: number | undefined) => Scenario | undefined;

export async function encodeLink(content: LinkContent, presets: PresetLookup): Promise<string> {
  const { scenario, step, substep, region, view } = content;
  const shown = [
    ...writeTitle(content.title),
    ...(step === undefined ? [] : [`step=${step}`]),
    ...(substep === undefined ? [] : [`substep=${substep}`]),
    ...(region === undefined || (region === 1 && scenario.cluster.regions.length === 0) ? [] : [`region=${region}`]),
  ];
  const look = [...(view === undefined ? [] : [`view=${formatView(view)}`]), ...(content.isTrueTime ? ['axis=time'] : [])];
  const place = [...shown, ...look, ...writeVersus(content), ...(await aids(content))];
  if (content.lesson !== undefined) {
    const run = await deflate(JSON.stringify(toCompact(scenario)));
    return `${await encodeLessonLink(content.lesson.source)}${query([`run=${run}`, ...place])}`;
  }
  const original = presets(scenario.name, scenario.seed);
  if (original !== undefined && JSON.stringify(original) === JSON.stringify(scenario)) {
    const own = presets(scenario.name, undefined)?.seed === scenario.seed;
    return `#${scenario.name}${query(own ? place : [`seed=${scenario.seed}`, ...place])}`;
  }
  return `#v1/${await deflate(JSON.stringify(toCompact(scenario)))}${query(place)}`;
}

/** The code that reads the payloads of a link. The page downloads each part only for a link that needs it. */
export interface PayloadReaders {
  readonly inflate: typeof inflate;
  readonly decodeLessonPath: typeof decodeLessonPath;
}

/** The parts that have to be loaded before a link can be decoded. */
export interface LinkNeeds {
  readonly inflate: boolean;
  readonly decodeLessonPath: boolean;
  /** The link's path, which may be the id of a preset. */
  readonly preset: string;
  /** The seed with which that preset is played; undefined for its own. */
  readonly seed: number | undefined;
}

export function needsOfLink(fragment: string): LinkNeeds {
  const { path, parameters } = partsOf(fragment);
  const isLesson = path.startsWith(LESSON_PATH);
  const seed = numberOf(parameters, 'seed', MAX_SEED);
  return {
    inflate: isLesson || PACKED_PATH.test(path) || parameters.has('beats'),
    decodeLessonPath: isLesson,
    preset: path,
    seed: seed === 'bad' ? undefined : seed,
  };
}

function partsOf(fragment: string): { readonly path: string; readonly parameters: URLSearchParams } {
  const body = repairFragment(fragment).slice(1);
  const cut = body.indexOf('?');
  return { path: cut < 0 ? body : body.slice(0, cut), parameters: new URLSearchParams(cut < 0 ? '' : body.slice(cut + 1)) };
}

/** Like `decodeLink`, but it calls only those of the `readers` that `needsOfLink` asks for. */
export function decodeLinkWith(
  readers: PayloadReaders,
  fragment: string,
  presets: PresetLookup,
  limits: LinkLimits = SENT,
): Decoded<LinkContent> {
  if (fragment.length > limits.fragment) return problem('too-long');
  const { path, parameters } = partsOf(fragment);
  const unpackRun = (packedPath: string): Decoded<Scenario> => packedScenario(packedPath, limits, readers);
  const step = numberOf(parameters, 'step', LIMITS.frames);
  const seed = numberOf(parameters, 'seed', MAX_SEED);
  // Another seed would be another run, but the run is the same without its step.
  if (seed === 'bad') return problem('bad-parameter', 'seed');
  const position = step === 'bad' ? { step: undefined, hasBadStep: true } : { step };
  const region = numberOf(parameters, 'region', LIMITS.regions);
  const shown = typeof region === 'number' && region > 0 ? { region } : { ...(region === 'bad' && { leftOut: true }) };
  const linked = path.startsWith(LESSON_PATH) ? readers.decodeLessonPath(path, limits.inflated) : undefined;
  if (linked?.ok === false) return linked;
  const scenario = linked
    ? runOfLesson(linked.value.scenario, parameters.get('run'), unpackRun)
    : scenarioOf(path, seed, presets, unpackRun);
  if (!scenario.ok) return scenario;
  const view = readView(parameters.get('view'), scenario.value);
  const lesson = linked && { lesson: linked.value.lesson };
  const place = {
    ...position,
    ...readSubstep(parameters),
    ...shown,
    ...view,
    ...readAxis(parameters.get('axis')),
    ...readVersus(parameters),
    ...readTitle(parameters.get('title')),
  };
  return { ok: true, value: { scenario: scenario.value, ...readAids(parameters, readers), ...place, ...lesson } };
}

function writeVersus({ versus, versusStep }: LinkContent): readonly string[] {
  if (versus === undefined) return [];
  const text = encodeURIComponent(versus).replaceAll('%20', '+');
  return [`versus=${text}`, ...(versusStep === undefined ? [] : [`versus-step=${versusStep}`])];
}

function readVersus(parameters: URLSearchParams): Pick<LinkContent, 'versus' | 'versusStep' | 'leftOut'> {
  const written = parameters.get('versus');
  const versusStep = numberOf(parameters, 'versus-step', LIMITS.frames);
  if (written === null) return versusStep === undefined ? {} : { leftOut: true };
  // No value has a plus sign, or ends with the punctuation of a sentence.
  const versus = written.replaceAll('+', ' ').replace(/(?:[.,;:!)\]>]|[^ -~]){1,8}$/, '');
  return versusStep === 'bad' ? { versus, leftOut: true } : { versus, ...(versusStep !== undefined && { versusStep }) };
}

type UnpackRun = (path: string) => Decoded<Scenario>;

function runOfLesson(withoutCommands: Scenario, payload: string | null, unpackRun: UnpackRun): Decoded<Scenario> {
  return payload === null ? { ok: true, value: withoutCommands } : unpackRun(`v1/${payload}`);
}

function readSubstep(parameters: URLSearchParams): Pick<LinkContent, 'substep' | 'leftOut'> {
  const substep = numberOf(parameters, 'substep', LIMITS.frames);
  if (substep === undefined) return {};
  return substep === 'bad' || substep === 0 ? { leftOut: true } : { substep };
}

function readAxis(text: string | null): Pick<LinkContent, 'isTrueTime' | 'leftOut'> {
  if (text === null) return {};
  return text === 'time' ? { isTrueTime: true } : { leftOut: true };
}

function readView(text: string | null, { cluster }: Scenario): Pick<LinkContent, 'view' | 'leftOut'> {
  if (text === null) return {};
  const view = parseView(text);
  return view !== undefined && isViewAvailable(view.name, cluster) ? { view } : { leftOut: true };
}

async function aids({ breakpoints = [], bookmarks = [] }: LinkContent): Promise<readonly string[]> {
  const texts = [...breakpoints.map((each) => ['bp', writeSet(each)] as const), ...(await writeBookmarks(bookmarks))];
  return texts.map(([name, text]) => `${name}=${encodeURIComponent(text).replaceAll('%3A', ':')}`);
}

/** The run is the same without them, so what cannot be read is left out rather than the whole link refused. */
function readAids(parameters: URLSearchParams, readers: PayloadReaders): Omit<LinkContent, 'scenario' | 'step' | 'region'> {
  const bp = parameters.getAll('bp');
  const breakpoints = bp.slice(0, BREAKPOINTS_KEPT).flatMap((text) => readBreakpoint(text) ?? []);
  const { bookmarks, found } = readBookmarks(parameters.getAll('mark'), parameters.getAll('beats'), readers.inflate);
  return {
    ...(breakpoints.length > 0 ? { breakpoints } : {}),
    ...(bookmarks.length > 0 ? { bookmarks } : {}),
    ...(breakpoints.length + bookmarks.length < bp.length + found ? { leftOut: true } : {}),
  };
}

/** Only the breakpoint's own syntax tells whether a last `)` is part of it or of the sentence around the link. */
function readBreakpoint(text: string): SetBreakpoint | undefined {
  let rest = text.includes('when:') ? text.replace(/^[^:]*/, (type) => type.replaceAll(' ', '')) : text.replaceAll(' ', '');
  rest = rest.replace(/[\u200b\u3002\uff09\uff0c][^"]{0,100}$/, '').trimEnd();
  for (let tries = 0; tries < TRAILING_SIGNS && readSet(rest) === undefined && /\W$/.test(rest); tries += 1) rest = rest.slice(0, -1);
  return readSet(rest);
}

function scenarioOf(path: string, seed: number | undefined, presets: PresetLookup, unpackRun: UnpackRun): Decoded<Scenario> {
  if (PACKED_PATH.test(path)) return unpackRun(path);
  const preset = /^[a-z0-9-]{1,40}$/.test(path) ? presets(path, seed) : undefined;
  return preset === undefined ? problem('unknown-preset') : { ok: true, value: preset };
}

function packedScenario(path: string, { inflated }: LinkLimits, readers: PayloadReaders): Decoded<Scenario> {
  const [prefix = '', version] = PACKED_PATH.exec(path) ?? [];
  if (version !== '1') return problem('unknown-version');
  const payload = path.slice(prefix.length);
  if (payload === '') return problem('cut-off');
  const text = readers.inflate(payload, inflated);
  if (!text.ok) return text;
  const raw = readJson(text.value);
  return raw === undefined ? problem('not-readable') : fromCompact(raw.value);
}

function numberOf(parameters: URLSearchParams, name: string, most: number): number | undefined | 'bad' {
  const text = parameters.get(name);
  if (text === null) return undefined;
  if (!/^\d{1,10}$/.test(text)) return 'bad';
  const value = Number(text);
  return value <= most ? value : 'bad';
}

function query(parts: readonly string[]): string {
  return parts.length === 0 ? '' : `?${parts.join('&')}`;
}
