/** Takes what the user opens into the homework screen: links, files and lessons. */

import { INPUT_WORDS, type Input, InputError, openInput, type Source } from '#input';
import { currentRoute, type Route } from '#page/route.ts';
import { decodeLink, FILE_LIMIT, loadLessonOptions, presetScenario, runLesson } from '#scenario';
import { attemptNow } from '#session';
import type { LessonOffer } from '#ui/feature.ts';
import { features } from '#ui/installed-features.ts';
import { currentCatalogue } from '#ui/kit/language.ts';
import type { Language } from '#view/text';
import type { Assignment, Item, Received, Result } from '../core/index.ts';
import {
  carryResult,
  fingerprintOf,
  HOMEWORK_LIMITS,
  isResult,
  readDocuments,
  rejectionOf,
  resultsTitleOf,
  versionsOf,
  worksheetOf,
  writeDocument,
} from '../core/index.ts';
import { problemText, rejectionText } from '../view/index.ts';
import { readSources } from './grading-host.ts';
import { lessonItem, positionOfLesson } from './lesson-items.ts';
import { draftId, linkedDocument, showView, VIEWS, viewOf } from './route.ts';
import { notify, notifyRefused, setDraft, useSharedDraft } from './state.ts';
import { gradings, WAITING } from './stored-grading.ts';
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
  else keepForGrading(received, assignmentFor(received));
}

/** Adds files to the grading of an assignment, together with those that were waiting for one. */
function keepForGrading(added: readonly Received[], assignment: Assignment | undefined): void {
  notify(undefined);
  if (assignment === undefined) return gradings.add(WAITING, added);
  const { received: waiting } = gradings.read(WAITING);
  // A result that is opened later, by itself, then finds its assignment.
  homework.keepHandedOut(assignment);
  gradings.clear(WAITING);
  gradings.add(fingerprintOf(assignment), [...waiting, ...added]);
}

/** Opens Grade with these files. */
export function grade(added: readonly Received[], replace: boolean, assignment = assignmentFor(added)): Promise<void> {
  keepForGrading(added, assignment);
  const [id] = homework.drafts().find(([, draft]) => assignment && fingerprintOf(draft) === fingerprintOf(assignment)) ?? [];
  return showView('grade', assignment, { replace, id });
}

/**
 * One assignment opens in the current view, and one result is the student's own unless this browser has written its assignment.
 * Everything else goes to grading.
 */
async function receive(added: readonly Received[]): Promise<void> {
  const { view, assignment } = viewOf();
  // A screen that only brought the files is not worth a history entry.
  const replace = view === 'grade' || (view === 'solve' && assignment === undefined);
  const only = added.length === 1 ? added[0] : undefined;
  if (only?.ok === false && view !== 'grade') {
    return notifyRefused(
      (words) =>
        'unreadable' in only
          ? inputWords().problem(only.unreadable)
          : words.cannotOpen(only.source, rejectionText(currentCatalogue().language, rejectionOf(only))),
      'problem' in only ? only.problem : undefined,
    );
  }
  if (!only?.ok) return grade(added, replace);
  const { document } = only;
  if (!isResult(document)) {
    // A version that some results were waiting for does not replace the one that the lecturer grades with.
    if (view === 'grade')
      return assignment && isAwaited(document, assignment) ? grade(added, replace, assignment) : gradeWithFile(document, replace);
    return view === 'compose' ? editCopy(document) : showView(view, document, { replace });
  }
  const own = view === 'solve' && assignment !== undefined ? await resultFor(assignment, document) : undefined;
  if (own !== undefined) return notify(continueWork(own) ? undefined : ({ solve }) => solve.keptOwn);
  const isStudents = view === 'solve' && homework.authored(document.assignment) === undefined;
  return isStudents ? showView(view, document, { replace }) : grade(added, replace);
}

/** A version that is new to this browser was corrected elsewhere. It grades until the assignment in Teach is edited again. */
function gradeWithFile(version: Assignment, replace: boolean): Promise<void> {
  const fingerprint = fingerprintOf(version);
  const declined = homework.drafts().flatMap(([, draft]) => (draft.seed === version.seed ? fingerprintOf(draft) : []));
  if (declined.length > 0 && homework.authored(fingerprint) === undefined)
    gradings.choose(fingerprint, { gradedWith: { title: version.title, declined } });
  return grade([], replace, version);
}

function isAwaited(version: Assignment, open: Assignment): boolean {
  const fingerprint = fingerprintOf(version);
  if (version.seed !== open.seed || version.version > open.version || homework.authored(fingerprint) !== undefined) return false;
  return gradings
    .read(fingerprintOf(open))
    .received.some((each) => each.ok && isResult(each.document) && each.document.assignment === fingerprint);
}

/** Returns a student's result as one for the open version, if it belongs to this assignment. */
async function resultFor(assignment: Assignment, result: Result): Promise<Result | undefined> {
  if (result.assignment === fingerprintOf(assignment)) return result;
  const { loadProgram } = features();
  const carried = carryResult(
    await worksheetOf(assignment, 'en', loadProgram),
    result,
    await versionsOf(assignment, homework.taken(), loadProgram),
  );
  if (carried !== undefined) homework.adopt(result);
  return carried?.result;
}

function editCopy(assignment: Assignment): Promise<void> {
  // Students may have a link or a file, so an edit must keep its variants.
  homework.keepHandedOut(assignment);
  return showView('compose', undefined, { id: homework.startDraft(assignment), replace: currentRoute().data !== undefined });
}

/** The value that another screen, or an earlier release, passes as the route's `data`. */
type Request = LessonOffer | { readonly sources: readonly Source[] } | { readonly formerView: string };

/** Opens what a route brings: a link's document, dropped files or a lesson to add. `linkName` is the name under which a link is listed. */
export async function openRoute(route: Route, linkName: string): Promise<void> {
  notify(undefined);
  const request = route.data as Request | undefined;
  if (request !== undefined && 'source' in request) return takeOffer(request);
  if (request !== undefined && 'sources' in request) return openSources(request.sources).catch(reportInputError);
  if (request !== undefined) return openFormerView(request.formerView);
  const read = linkedDocument(route);
  const { view, result } = viewOf(route);
  if (read?.ok === false) return notifyRefused((words) => words.cannotOpen(linkName, problemText(words, read.problem)), read.problem);
  if (read === undefined && view === 'solve') return notify(({ noAssignment }) => noAssignment);
  if (result !== undefined && (view !== 'solve' || homework.authored(result.assignment) !== undefined))
    await grade([{ ok: true, document: result, source: linkName }], true);
}

async function takeOffer({ source, opensShare }: LessonOffer): Promise<void> {
  const isAdded = await addLesson(source);
  if (isAdded && opensShare) useSharedDraft.setState(draftId(), true);
}

/** `stored`: the open view and its assignment, as JSON. */
function openFormerView(stored: string): Promise<void> {
  const { view, assignment } = Object(attemptNow(() => JSON.parse(stored)));
  const [read] = readDocuments(JSON.stringify(assignment) ?? '');
  const shown = read?.ok && !isResult(read.document) ? read.document : undefined;
  const known = VIEWS.find((each) => each === view && (view !== 'solve' || shown !== undefined));
  return showView(known ?? 'compose', shown, { replace: true });
}

/**
 * The assignment that most results are for, in any version; Grade then chooses the version that grades. On a tie, the open one and those
 * that already have results come first, so that a class has one gradebook. The lecturer's copies come before the files.
 */
function assignmentFor(added: readonly Received[]): Assignment | undefined {
  const { view, assignment } = viewOf();
  const documents = [...gradings.read(WAITING).received, ...added].flatMap((each) => (each.ok ? [each.document] : []));
  const wanted = documents.filter(isResult);
  const dropped = documents.flatMap((document) => (isResult(document) ? [] : [document]));
  const authored = [...new Set(wanted.map((result) => result.assignment))].flatMap((each) => homework.authored(each) ?? []);
  const seeds = new Map([...authored, ...dropped].map((each) => [fingerprintOf(each), each.seed]));
  const countFor = (candidate: Assignment): number => {
    const { seed, title, earlier = {} } = candidate;
    const fingerprint = fingerprintOf(candidate);
    const isVersion = (result: Result): boolean => result.assignment in earlier || (result.seed ?? seeds.get(result.assignment)) === seed;
    // A copy with another title may have become another assignment, unless it already grades results with this title.
    const titles = [title, resultsTitleOf(gradings.read(fingerprint).received)];
    return wanted.filter((result) => result.assignment === fingerprint || (isVersion(result) && titles.includes(result.title))).length;
  };
  if (view === 'grade' && assignment !== undefined) {
    const fingerprint = fingerprintOf(assignment);
    // Once results are shown, only files that are all for another assignment switch to that one.
    const isUnderWay = gradings.read(fingerprint).received.some(({ ok }) => ok);
    if (countFor(assignment) > 0 ? isUnderWay || dropped.length === 0 : isUnderWay && wanted.length === 0) return assignment;
  }
  const candidates = [
    assignment ?? [],
    gradings.fingerprints().flatMap((each) => homework.authored(each) ?? []),
    authored,
    homework.drafts().map(([, draft]) => draft),
    dropped.toSorted((a, b) => b.version - a.version),
  ].flat();
  const counts = candidates.map(countFor);
  const most = Math.max(...counts);
  return most > 0 ? candidates[counts.indexOf(most)] : (dropped[0] ?? assignment);
}

/** Adds an item to the draft, or says why not. An item at `position` is replaced. */
export function addItem(item: Item, position?: number): boolean {
  const draft = homework.draft(draftId());
  const next = { ...draft, items: draft.items.toSpliced(position ?? draft.items.length, 1, item) };
  if (next.items.length > HOMEWORK_LIMITS.items) notify(({ compose }) => compose.full(HOMEWORK_LIMITS.items));
  else if (writeDocument(next).length > HOMEWORK_LIMITS.document) notify(({ compose }) => compose.tooLarge);
  else setDraft(next);
  return homework.draft(draftId()) !== draft;
}

/**
 * `text`: the source of a lesson or challenge, or its link. The lesson replaces the item at `replaced`, or else
 * its earlier version if the assignment has one. The text or the link of an assignment opens a copy of that instead.
 */
export async function addLesson(text: string, replaced?: number): Promise<boolean> {
  const isLink = !/^\s*(?:scenario|title)\s*[:：]/im.test(text);
  const [read] = isLink ? readDocuments(text) : [];
  if (read?.ok && !isResult(read.document)) return editCopy(read.document).then(() => true);
  const link = isLink ? decodeLink(text.trim().replace(/^[^#]*/, ''), presetScenario) : undefined;
  const source = link === undefined ? text : link.ok ? link.value.lesson?.source : undefined;
  if (source === undefined) {
    notify(({ compose }) => compose.notLesson);
    return false;
  }
  const id = draftId();
  const played = runLesson(source, 'en', await loadLessonOptions(source, features().loadProgram));
  const error = played.ok ? played.run.misfits?.[0] : (played.problems[0] ?? played.trouble);
  if (error !== undefined) notify(({ compose }) => compose.lessonError(error.line));
  if (!played.ok || error !== undefined || id !== draftId()) return false;
  const assignment = homework.draft(id);
  const position = replaced ?? positionOfLesson(assignment, source);
  const isAdded = addItem(lessonItem(source, assignment.items[position ?? -1]), position);
  if (isAdded && position !== undefined) notify(({ compose }) => compose.replaced(position + 1), false);
  return isAdded;
}
