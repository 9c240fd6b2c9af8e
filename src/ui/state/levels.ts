/** The sessions of the page's levels. A rule opens one level above whatever is open, which waits unchanged. */
import { runAddressAt } from '#page/route.ts';
import { openCoveringSession, type Session } from '#session';

/** A session outlasts its rule, so that the browser's Back button finds its work, with the branches and the undo history. */
const sessions = new Map<number, Session>();

/** Call it once, with the page's own session. An embed has no levels. */
export function startLevels(session: Session): void {
  sessions.set(0, session);
}

export function hasLevels(): boolean {
  return sessions.has(0);
}

/** Returns the session of a level. After a reload, it is restored on first use. */
export function sessionAt(level: number): Session {
  return sessions.get(level) ?? createSession(level);
}

/** Opens a link in the session of a level, whether or not that level is shown. */
export async function openAtLevel(level: number, fragment: string): Promise<Session> {
  const existing = sessions.get(level);
  await existing?.openLink(fragment);
  const session = existing ?? createSession(level, fragment);
  await session.idle();
  return session;
}

function createSession(level: number, fragment?: string): Session {
  const address = runAddressAt(level);
  if (address === undefined) throw new Error('a page without a router has no levels');
  if (fragment !== undefined) address.write(fragment);
  const loadProgram = sessions.get(0)?.parts?.loadProgram;
  const session = openCoveringSession(level, { address, loadProgram, isNewVisit: fragment !== undefined });
  sessions.set(level, session);
  return session;
}
