/** Takes what the user opens into the homework screen: links, files and lessons. */

import { INPUT_WORDS, type Input, InputError, openInput, type Source } from '#input';
import { currentRoute, type Route } from '#page/route.ts';
import { decodeLink, FILE_LIMIT, presetScenario } from '#scenario';
import { attemptNow } from '#session';
import { features } from '#ui/installed-features.ts';
import { currentCatalogue } from '#ui/language/language.ts';
import type { Language } from '#view/text';
import type { Assignment, Item, Received } from '../core/index.ts';
import {
  BrokenLessonError,
  fingerprintOf,
  HOMEWORK_LIMITS,
  isResult,
  readDocuments,
  readPayload,
  rejectionOf,
  sectionOf,
  writeDocument,
} from '../core/index.ts';
import { problemText, rejectionText } from '../view/index.ts';
import { readSources } from './grading-host.ts';
import { linkedDocument, showView, VIEWS, viewOf } from './route.ts';
import { notify, setDraft, useHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { continueWork } from './work.ts';

const inputWords = (): (typeof INPUT_WORDS)[Language] => INPUT_WORDS[currentCatalogue().language];

export function reportInputError(error: unknown): void {
  if (!(error instanceof InputError)) throw error;
  notify(() => inputWords().problem(error.problem));
}

/** Returns the files if they can be listed within the common limits. Grading has limits for each submission instead. */
export async function listedFiles(sources: readonly Source[]): Promise<Input | undefined> {
  try {
    return await openInput(sources);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** While an assignment is being composed, lesson files become its items. */
export async function openSources(sources: readonly Source[]): Promise<void> {
  const { files = [], skipped = [] } = (viewOf().view === 'compose' && (await listedFiles(sources))) || {};
  if (files.length > 0 && skipped.every(({ code }) => code === 'system') && files.every(({ kind }) => kind === 'scenario')) {
    for (const file of files) if (!(await addLesson(await file.readText(3 * FILE_LIMIT)))) return;
    return;
  }
  const { screen } = currentRoute();
  const received = await readSources(sources);
  if (received === undefined) return;
  // The user may have left meanwhile. The files then wait in Grade.
  if (currentRoute().screen === screen) await receive(received);
  else keepReceived(received);
}

/** Adds to the files to grade. Two with one name are numbered, so that the lecturer can tell them apart. */
function keepReceived(added: readonly Received[]): readonly Received[] {
  const received = [...useHomework.getState().received];
  const counts = new Map<string, number>();
  const taken = new Set(received.map(({ source }) => source));
  for (const each of added) {
    let { source } = each;
    while (taken.has(source)) {
      counts.set(each.source, (counts.get(each.source) ?? 1) + 1);
      source = `${each.source} [${counts.get(each.source)}]`;
    }
    taken.add(source);
    received.push({ ...each, source });
  }
  useHomework.setState({ received, notice: undefined });
  return received;
}

/**
 * One assignment opens for answering, and one result of the assignment being answered is continued. Everything else goes to grading.
 * `result`: the payload, if a result came as a link.
 */
async function receive(added: readonly Received[], result?: string): Promise<void> {
  const { view, assignment } = viewOf();
  const { received: earlier } = useHomework.getState();
  // A screen that only brought the files is not worth a history entry.
  const replace = view === 'grade' || (view === 'solve' && assignment === undefined);
  const only = added.length === 1 ? added[0] : undefined;
  if (only?.ok && !isResult(only.document)) return showView(view === 'grade' ? 'grade' : 'solve', only.document, { replace });
  if (
    only?.ok &&
    isResult(only.document) &&
    view === 'solve' &&
    assignment !== undefined &&
    only.document.assignment === fingerprintOf(assignment)
  )
    return notify(continueWork(only.document) ? undefined : ({ solve }) => solve.keptOwn);
  if (only?.ok === false && view !== 'grade') {
    return notify((words) =>
      'unreadable' in only
        ? inputWords().problem(only.unreadable)
        : words.cannotOpen(only.source, rejectionText(currentCatalogue().language, rejectionOf(only))),
    );
  }
  const received = keepReceived(added);
  // Once results are shown, more files never switch the assignment.
  const graded = (earlier.some(({ ok }) => ok) || result !== undefined) && assignment !== undefined ? assignment : bestAssignment(received);
  return showView('grade', graded, { replace, result: result ?? currentRoute().parameters.result });
}

/** The value that another screen, or an earlier release, passes as the route's `data`. */
type Request = string | { readonly sources: readonly Source[] } | { readonly formerView: string };

/** The payloads of the result links that are among the received documents. */
const receivedLinks = new Set<string>();

/** Opens what a route brings: a link's document, dropped files or a lesson to add. `linkName` is the name under which a link is listed. */
export async function openRoute(route: Route, linkName: string): Promise<void> {
  notify(undefined);
  const request = route.data as Request | undefined;
  if (typeof request === 'string') return void (await addLesson(request));
  if (request !== undefined && 'sources' in request) return openSources(request.sources).catch(reportInputError);
  if (request !== undefined) return openFormerView(request.formerView);
  const read = linkedDocument(route);
  if (read?.ok === false) return notify((words) => words.cannotOpen(linkName, problemText(words, read.problem)));
  const isResultLink = read?.ok === true && isResult(read.document);
  const result = isResultLink ? route.parameters.homework : route.parameters.result;
  if (result === undefined)
    return read === undefined && viewOf(route).view === 'solve' ? notify(({ noAssignment }) => noAssignment) : undefined;
  const isListed = receivedLinks.has(result) && useHomework.getState().received.length > 0;
  receivedLinks.add(result);
  if (!isListed || isResultLink) await receive(isListed ? [] : [{ ...readPayload(result), source: linkName }], result);
}

/** `stored`: the open view and its assignment, as JSON. */
function openFormerView(stored: string): Promise<void> {
  const { view, assignment } = Object(attemptNow(() => JSON.parse(stored)));
  const [read] = readDocuments(JSON.stringify(assignment) ?? '');
  const shown = read?.ok && !isResult(read.document) ? read.document : undefined;
  const known = VIEWS.find((each) => each === view && (view !== 'solve' || shown !== undefined));
  return showView(known ?? 'compose', shown, { replace: true });
}

/** The assignment that most results are for. On a tie the lecturer's own copies come before those among the files. */
function bestAssignment(received: readonly Received[]): Assignment | undefined {
  const { view, assignment } = viewOf();
  const documents = received.flatMap((each) => (each.ok ? [each.document] : []));
  const wanted = documents.filter(isResult).map((result) => result.assignment);
  const dropped = documents.flatMap((document) => (isResult(document) ? [] : [document]));
  if (view === 'grade' && assignment !== undefined && dropped.length === 0 && wanted.includes(fingerprintOf(assignment))) return assignment;
  const candidates = [
    assignment ?? [],
    homework.draft(),
    [...new Set(wanted)].flatMap((each) => homework.handedOut(each) ?? []),
    dropped,
  ].flat();
  const counts = candidates.map(fingerprintOf).map((fingerprint) => wanted.filter((each) => each === fingerprint).length);
  const most = Math.max(...counts);
  return most > 0 ? candidates[counts.indexOf(most)] : (dropped[0] ?? assignment);
}

/** Adds an item to the draft, or says why not. */
export function addItem(item: Item): boolean {
  const draft = homework.draft();
  const next = { ...draft, items: [...draft.items, item] };
  if (next.items.length > HOMEWORK_LIMITS.items) notify(({ compose }) => compose.full(HOMEWORK_LIMITS.items));
  else if (writeDocument(next).length > HOMEWORK_LIMITS.document) notify(({ compose }) => compose.tooLarge);
  else setDraft(next);
  return homework.draft() !== draft;
}

/** `text`: the source of a lesson or challenge, or its link. */
export async function addLesson(text: string): Promise<boolean> {
  const isLink = !/^\s*scenario\s*[:：]/im.test(text);
  const link = isLink ? decodeLink(text.trim().replace(/^[^#]*/, ''), presetScenario) : undefined;
  const source = link === undefined ? text : link.ok ? link.value.lesson?.source : undefined;
  if (source === undefined) {
    notify(({ compose }) => compose.notLesson);
    return false;
  }
  try {
    await sectionOf({ type: 'lesson', source }, 1, 'en', features().loadProgram);
  } catch (error) {
    if (!(error instanceof BrokenLessonError)) throw error;
    notify(({ compose }) => compose.lessonError(error.line));
    return false;
  }
  return addItem({ type: 'lesson', source });
}
