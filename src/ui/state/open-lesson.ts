/** Which lesson, challenge or misconception is open: all that the first page knows of the course. A reload of the tab comes back to it. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { CourseId } from '#scenario';
import type { Session } from '#session';
import type { Command } from '#sim';
import type { LessonHost } from '../lesson/lesson-host.ts';

/** Returns whether the open challenge allows a command. */
export type ChallengeRule = (command: Command) => boolean;

export interface OpenLesson extends CourseId {
  /** The feature that opened the lesson and follows the learner's progress. */
  readonly host?: LessonHost;
  /** The lesson comes from the address, so it continues where this tab left it, and a challenge keeps the run that came with it. */
  readonly resumes?: true;
}

interface State {
  readonly open: OpenLesson | null;
  /** The one that was left last, to go on with. */
  readonly left: OpenLesson | null;
  /** A question is open: until it is answered the picture shows what is, and does not say what follows from it. */
  readonly isAsking: boolean;
  readonly challengeRule: ChallengeRule | null;
}

const KEY = 'flotilla/lesson';
/** A link to one: `?lesson=lessons/02-election`. */
const PARAMETER = 'lesson';

const store = create<State>(() => ({ open: remembered(), left: null, isAsking: false, challengeRule: null }));

export function useLesson(): State {
  return store();
}

export function useIsAsking(): boolean {
  return store().isAsking;
}

export function setAsking(isAsking: boolean): void {
  store.setState({ isAsking });
}

/** Null unless a challenge is open. Controls use it to disable the commands that the challenge forbids. */
export function useChallengeRule(): ChallengeRule | null {
  return store((state) => state.challengeRule);
}

export function setChallengeRule(challengeRule: ChallengeRule | null): void {
  store.setState({ challengeRule });
}

export function leaveLesson(): void {
  openLesson(null);
}

/** Leaves the open lesson without offering the way back to it. */
export function dismissLesson(): void {
  leaveLesson();
  store.setState({ left: null });
}

export function openLesson(open: OpenLesson | null): void {
  const { open: before, left } = store.getState();
  store.setState({ open, left: open !== null || before?.host?.onLeave !== undefined ? null : (before ?? left) });
  if (open === null) before?.host?.onLeave?.();
  try {
    if (open === null || open.source !== undefined) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, `${open.kind}/${open.id}`);
    // A reload comes back to what is open, not to what the link once asked for.
    const address = new URL(location.href);
    if (!address.searchParams.has(PARAMETER)) return;
    address.searchParams.delete(PARAMETER);
    history.replaceState(history.state, '', address);
  } catch {
    // A browser that keeps nothing holds it for as long as the page is open.
  }
}

/** Keeps a user's lesson and the address in step: a link opens the lesson that it carries, and an open lesson goes into the address. */
export function useLessonInAddress(session: Session): void {
  useEffect(() => {
    // A lesson that is open already takes precedence over the address.
    const isOpen = store.getState().open?.source !== undefined;
    let linked = isOpen ? session.store.getState().lesson : null;
    const followAddress = () => {
      const { lesson } = session.store.getState();
      if (lesson === linked) return;
      linked = lesson;
      if (lesson === null) leaveLesson();
      else openLesson({ id: 'own', kind: lesson.isChallenge ? 'challenges' : 'lessons', source: lesson.source, resumes: true });
    };
    const followLesson = ({ open }: State) => {
      const source = open?.host === undefined ? open?.source : undefined;
      if (source === session.store.getState().lesson?.source) return;
      const lesson = source === undefined ? null : { source, isChallenge: open?.kind === 'challenges' };
      linked = lesson;
      session.setLesson(lesson);
    };
    if (isOpen) followLesson(store.getState());
    else followAddress();
    const stops = [session.store.subscribe(followAddress), store.subscribe((now, before) => now.open !== before.open && followLesson(now))];
    return () => {
      for (const stop of stops) stop();
    };
  }, [session]);
}

function remembered(): OpenLesson | null {
  try {
    const text = new URLSearchParams(location.search).get(PARAMETER) ?? sessionStorage.getItem(KEY) ?? '';
    const [, kind, id = ''] = /^(\w+)\/([\w-]+)$/.exec(text) ?? [];
    return kind === undefined ? null : { kind: kind as CourseId['kind'], id, resumes: true };
  } catch {
    return null;
  }
}
