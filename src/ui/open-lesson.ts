/** Which lesson, challenge or misconception is open: all that the first page knows of the course. A reload of the tab comes back to it. */
import { create } from 'zustand';
import type { CourseId } from '#scenario';
import type { Command } from '#sim';

/** Returns whether the open challenge allows a command. */
export type ChallengeRule = (command: Command) => boolean;

interface State {
  readonly open: CourseId | null;
  /** The one that was left last, to go on with. */
  readonly left: CourseId | null;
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

export function openLesson(open: CourseId | null): void {
  const { open: before, left } = store.getState();
  store.setState({ open, left: open === null ? (before ?? left) : null });
  try {
    if (open === null) sessionStorage.removeItem(KEY);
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

function remembered(): CourseId | null {
  try {
    const text = new URLSearchParams(location.search).get(PARAMETER) ?? sessionStorage.getItem(KEY) ?? '';
    const [, kind, id = ''] = /^(\w+)\/([\w-]+)$/.exec(text) ?? [];
    return kind === undefined ? null : { kind: kind as CourseId['kind'], id };
  } catch {
    return null;
  }
}
