import { currentRoute } from '#page/route.ts';
import { ruleById } from '#scenario';
import type { Session } from '#session';
import type { Catalogue } from '#view/text';
import { openRule } from '../../compare/open-rule.ts';
import { canCoverPage, coverPage } from '../../state/cover.ts';
import { allowsComparison, openedLesson, openLesson } from '../../state/open-lesson.ts';
import { isPresenting } from '../../state/presenting.ts';
import { ALL_CHAPTERS } from '../content/chapters/chapters.ts';
import { openChapter } from '../lesson/continue-chapter.tsx';
import type { Answer } from './answer-list.ts';

/** An embed shows only runs. A rule or a misconception could give away the answer of a challenge. */
export function canOpenAnswer({ kind }: Answer): boolean {
  if ((kind === 'rule' || kind === 'misconception') && !allowsComparison(openedLesson())) return false;
  return canCoverPage() || (kind !== 'section' && kind !== 'misconception' && kind !== 'challenge' && kind !== 'experiment');
}

export async function openAnswer(session: Session, text: Catalogue, { kind, id, entry }: Answer): Promise<void> {
  switch (kind) {
    case 'rule': {
      const rule = ruleById(id);
      return rule && openRule(session, text, rule);
    }
    case 'scenario':
      return openScenario(session, id);
    case 'identifier':
      return entry?.fragment !== undefined && isOnSlide() ? openOverSlide(session, entry.fragment) : entry?.open(session);
    case 'experiment':
      return entry?.open(session);
    case 'manual':
      // A new tab keeps the run open.
      return void window.open(`manual/${id}`, '_blank', 'noopener');
    case 'misconception':
      return openLesson({ kind: 'misconceptions', id });
    case 'challenge':
      return openLesson({ kind: 'challenges', id });
    case 'section': {
      const chapter = ALL_CHAPTERS.find(({ parts }) => parts.some((part) => part.kind === 'explanation' && part.id === id));
      return chapter && openChapter({ chapter, section: id });
    }
  }
}

export function openScenario(session: Session, id: string): Promise<void> {
  return isOnSlide() ? openOverSlide(session, `#${id}`) : session.openPreset(id);
}

function isOnSlide(): boolean {
  const route = currentRoute();
  const slide = route.covered ?? route;
  return isPresenting() && slide.screen === route.screen && slide.parameters.item !== undefined;
}

/** In a presented lecture, a built-in scenario opens over the slide, as a rule does. */
async function openOverSlide(session: Session, fragment: string): Promise<void> {
  const isOpen = await coverPage(fragment, (opened) => fragment.split('?')[0] === `#${opened.scenario().name}`);
  if (!isOpen) session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
}
