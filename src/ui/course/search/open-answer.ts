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
  return canCoverPage() || (kind !== 'section' && kind !== 'misconception');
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
      return entry?.open(session);
    case 'misconception':
      return openLesson({ kind: 'misconceptions', id });
    case 'section': {
      const chapter = ALL_CHAPTERS.find(({ parts }) => parts.some((part) => part.kind === 'explanation' && part.id === id));
      return chapter && openChapter({ chapter, section: id });
    }
  }
}

/** In a presented lecture, a scenario opens over the slide, as a rule does. */
export async function openScenario(session: Session, id: string): Promise<void> {
  const route = currentRoute();
  const slide = route.covered ?? route;
  const isOverSlide = isPresenting() && slide.screen === route.screen && slide.parameters.item !== undefined;
  if (!isOverSlide) return session.openPreset(id);
  const isOpen = await coverPage(`#${id}`, (opened) => opened.scenario().name === id);
  if (!isOpen) session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
}
