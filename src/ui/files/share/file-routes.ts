/**
 * Decides what opens a file that was dropped on the page or picked in Share. The routes are tried in order.
 *
 * To add a kind of file, add a route here, and load its code with `import()` inside the route. A feature
 * sets `opensFiles` in its `about.ts` and exports `takeFiles` instead.
 */
import type { Input, InputFile, Source } from '#input';
import { FRAGMENT_LIMIT, TRACE_FORMAT } from '#scenario';
import type { Session } from '#session';
import type { Catalogue } from '#view/text';
import { partOf } from '../../controls/loading/lazy.ts';
import type { ScreenFeature } from '../../feature.ts';
import { features } from '../../installed-features.ts';
import { openScenarioText, openTrace, SCENARIO_BYTES } from '../open-run.ts';
import { isBackup, restoreWork } from '../restore-work.ts';
import type { Work } from '../work.ts';
import { linkInText } from './link-file.ts';

/** The files that the user opened, with folders and archives expanded. */
interface Opening extends Input {
  /** For reading the files again in a worker, or with another signal. */
  readonly sources: readonly Source[];
  readonly session: Session;
  readonly text: Catalogue;
  /** Shows the progress or the outcome. */
  readonly say: Work['say'];
  /** Aborted when the user cancels or opens something else. Reading `files` then fails. */
  readonly stop: AbortSignal;
}

/** Returns false if the files are not for this route. An `InputError` that it throws is shown to the user. */
type FileRoute = (opening: Opening) => Promise<boolean>;

/** A route for a kind that is opened one file at a time. The other files are named as skipped. */
function single(accepts: (file: InputFile) => boolean, open: (file: InputFile, opening: Opening) => Promise<unknown>): FileRoute {
  return async (opening) => {
    const { files, skipped, text, say } = opening;
    const [file, ...rivals] = files.filter(accepts);
    if (file === undefined) return false;
    const others = [...files, ...skipped].filter((other) => other !== file).map(({ path }) => path);
    const note = others.length === 0 ? [] : [text.share.files.skipped(others)];
    const sayWithNote: Work['say'] = (sentence, ...flags) => say(text.screen.sentences([sentence, ...note].filter(Boolean)), ...flags);
    if (rivals.length > 0) say(text.share.files.one, true);
    else await open(file, { ...opening, say: sayWithNote });
    return true;
  };
}

/** Tries a route only if there is exactly one file, so that a scenario or a note among logs does not hide the logs. */
function alone(route: FileRoute): FileRoute {
  return async (opening) => opening.files.length === 1 && route(opening);
}

const scenario = single(
  ({ kind }) => kind === 'scenario',
  async (file, { session, text, say, stop }) => openScenarioText(session, text, await file.readText(SCENARIO_BYTES), say, stop),
);

const openAsTrace = (file: InputFile, { session, text, say, stop }: Opening) => openTrace(session, text, file, say, stop);
const trace = single((file) => file.kind === 'json' && file.preview().includes(`"${TRACE_FORMAT}"`), openAsTrace);
/** Opens a trace whose keys were reordered, and explains that other JSON is no trace. */
const otherJson = single(({ kind }) => kind === 'json', openAsTrace);

const link = single(
  (file) => file.kind === 'text' && linkInText(file.preview()) !== undefined,
  async (file, { session, say }) => {
    // The session's own notice says what is wrong with a link.
    await session.openLink(linkInText(await file.readText(4 * FRAGMENT_LIMIT)) ?? '');
    say('');
  },
);

const backup = single(isBackup, (file, { text, say }) => restoreWork(file, text, say));

/** The features that take files, each with its code. */
const TAKERS = features()
  .all.filter(({ claimsText, claimsPaths, opensFiles }) => claimsText ?? claimsPaths ?? opensFiles)
  .map((feature) => ({ feature, code: partOf(() => features().fetchScreen(feature.id)) }));

/** Offers the files to each feature that `wants` them, until one takes them. */
function offerTo(wants: (feature: ScreenFeature, files: readonly InputFile[]) => boolean): FileRoute {
  return async (opening) => {
    for (const { code } of TAKERS.filter(({ feature }) => wants(feature, opening.files))) {
      if (!(await (await code.fetchOrFail()).takeFiles?.(opening.sources, opening))) continue;
      opening.say('');
      return true;
    }
    return false;
  };
}

/** Takes the files that a feature recognises as its own. Such a feature reads them again, with its own limits. */
export const claimed = offerTo(
  ({ claimsText, claimsPaths }, files) =>
    claimsPaths?.(files.map(({ path }) => path)) === true ||
    (claimsText !== undefined && files.some((file) => file.kind !== 'scenario' && claimsText.test(file.preview()))),
);
const feature = offerTo(({ opensFiles }) => opensFiles !== undefined);

export const FILE_ROUTES: readonly FileRoute[] = [
  alone(backup),
  claimed,
  alone(scenario),
  alone(trace),
  feature,
  scenario,
  trace,
  backup,
  alone(otherJson),
  alone(link),
];
