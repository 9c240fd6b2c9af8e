/**
 * Writes the lesson of a link. It opens the link in a session of its own, so the lesson has the scenes that the link's reader sees.
 *
 * Invariant: every text that it returns has been played. A text that it has written has the link's frames at all its scenes.
 */
import {
  BOOKMARKS_KEPT,
  COURSE,
  type CourseId,
  type CourseRun,
  FILE_LIMIT,
  FRAGMENT_LIMIT,
  fragmentParameters,
  loadLessonOptions,
  playLesson,
} from '#scenario';
import { isSameRun, openEmbeddedSession, type Session } from '#session';
import type { Catalogue } from '#view/text';
import { runToScene } from '../../../actions/time/scenes.ts';
import { features } from '../../../installed-features.ts';
import { lessonSource, withCaptionsOf } from '../../../playback/narration/scenes/lesson-source.ts';
import { inPieces } from '../../../state/in-pieces.ts';
import { sourceOfLesson } from '../course-run.ts';
import type { MadeLesson, NoLesson } from './lesson-of-link.ts';
import { targetOfLink } from './link-target.ts';
import { scenesOfRun } from './run-scenes.ts';

export async function writeLesson(link: string, text: Catalogue): Promise<MadeLesson | NoLesson> {
  const { run: fragment, screen, parameters } = targetOfLink(link);
  const builtIn = await builtInSource(parameters.lesson, text);
  if (screen === 'homework' || (fragment === '' && builtIn === undefined)) return { problem: 'no-run' };
  if (fragment === '') return takeOver(builtIn ?? '', await play(builtIn ?? ''));
  if (fragment.length > FRAGMENT_LIMIT || fragment.startsWith('#kept/')) return { problem: 'too-large' };
  const address = { read: () => fragment, write: () => {}, push: () => {}, onChange: () => () => {} };
  const session = openEmbeddedSession(features().loadProgram, address);
  try {
    await session.idle();
    const { notice, lesson, versus } = session.store.getState();
    if (notice?.code === 'not-fetched') return { problem: 'not-fetched' };
    if (notice?.code.startsWith('link.')) return { problem: 'no-run' };
    const source = lesson?.source ?? builtIn;
    if (source === undefined) return await lessonOfRun(session, text);
    const run = await play(source);
    const hasRun = lesson === null || fragmentParameters(fragment).has('run');
    // The link of a changed slide names its lesson too, but it is meant to show the changes.
    const isChanged = hasRun && run !== undefined && (!isSameRun(run.scenario, session.scenario()) || (run.file.versus ?? null) !== versus);
    return isChanged ? await lessonOfRun(session, text) : takeOver(source, run);
  } finally {
    session.dispose();
  }
}

/** `name` is the link's parameter `lesson`, such as `lessons/04-log`. */
async function builtInSource(name: string | undefined, { language }: Catalogue): Promise<string | undefined> {
  if (name === undefined) return undefined;
  const [kind, id = ''] = name.split(/\/|%2F/i);
  return (await sourceOfLesson({ kind: kind as CourseId['kind'], id }, language)) ?? COURSE.find((file) => file.id === id)?.text;
}

/** Returns undefined if the text has an error. */
async function play(source: string): Promise<CourseRun | undefined> {
  const options = await loadLessonOptions(source, features().loadProgram);
  const played = await inPieces(playLesson(source, 'en', options), () => {}, new AbortController().signal);
  return played?.ok ? played.run : undefined;
}

/** A lesson that exists already keeps its text, and with it its questions. */
function takeOver(source: string, run: CourseRun | undefined): MadeLesson | NoLesson {
  if (run === undefined) return { problem: 'lesson-error' };
  return run.start === undefined ? { source, isCut: false } : { problem: 'challenge' };
}

async function lessonOfRun(session: Session, text: Catalogue): Promise<MadeLesson | NoLesson> {
  const { versus } = session.store.getState();
  const { title, scenes: told } = await scenesOfRun(session, text);
  const scenes = withCaptionsOf(session, told);
  // A comparison that does not fit its run has ended by now.
  if (versus !== session.store.getState().versus) return { problem: 'no-run' };
  const source = await lessonSource({ scenario: session.portableScenario(), versus: versus ?? undefined }, title, scenes);
  if (source.length > FILE_LIMIT) return { problem: 'too-large' };
  const run = await play(source);
  if (run === undefined || !(await hasSameFrames(run, session))) return { problem: 'not-played' };
  return { source, isCut: scenes.length > BOOKMARKS_KEPT };
}

async function hasSameFrames({ steps, frames }: CourseRun, session: Session): Promise<boolean> {
  await runToScene(session, Math.max(...steps.map(({ frame }) => frame)));
  const { head } = session.store.getState();
  return steps.every(({ frame }) => frame <= head && frames[frame]?.hash === session.frame(frame).hash);
}
