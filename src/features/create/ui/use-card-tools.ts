/** The draft edits behind the scene list's buttons. Each tool works on the current text, even if its analysis is not shown yet. */

import { useRef, useState } from 'react';
import {
  addCard,
  type CardText,
  cardsOf,
  type LessonCard,
  moveCard,
  type Outline,
  removeCard,
  scenesIn,
  updateCard,
  writeOutline,
} from '#scenario';
import { lastCommonFrame } from '#session';
import type { FrameNumber } from '#sim';
import { chooseView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useSession } from '#ui/session-context.tsx';
import { CREATE_WORDS } from '../text/index.ts';
import { analyse, findingsOf } from './analysis.ts';
import { positionOf, showRun, withShownRun } from './stage-sync.ts';
import type { DraftState } from './use-draft.ts';

/** A card whose form is open. Its changes apply to the outline as it was then; `source` is the text after the latest one. */
interface OpenCard {
  readonly index: number;
  readonly card: LessonCard;
  readonly outline: Outline;
  readonly source: string;
}

export interface CardTools {
  /** Undefined if no form is open, or if the text has been changed in another way since. */
  readonly open: OpenCard | undefined;
  /** Why the last edit was refused; empty if it was not. */
  readonly refusal: string;
  readonly add: (card: CardText, answerFrame?: FrameNumber) => Promise<void>;
  readonly edit: (index: number) => Promise<void>;
  readonly update: (card: CardText) => void;
  readonly close: () => void;
  readonly move: (index: number, direction: -1 | 1) => Promise<void>;
  readonly remove: (index: number) => Promise<void>;
}

export function useCardTools({ source, change }: DraftState): CardTools {
  const session = useSession();
  const text = useWords(CREATE_WORDS);
  const [open, setOpen] = useState<OpenCard>();
  const [refusal, setRefusal] = useState('');
  const current = useRef(source);
  current.current = source;

  /** Plays the edited lesson first, and keeps the text as it is if that fails. */
  const apply = async (edited: Outline | undefined): Promise<Omit<OpenCard, 'index' | 'card'> | undefined> => {
    const result = edited && (await analyse(writeOutline(edited)));
    if (result === undefined || current.current !== source) return undefined;
    setRefusal(result.outline === undefined ? text.create.refused(findingsOf(text, result)[0]?.message ?? '') : '');
    if (result.outline !== undefined) change(result.source);
    return result.outline && { outline: result.outline, source: result.source };
  };
  const withCard = async (index: number, use: (outline: Outline, card: LessonCard) => Promise<unknown>): Promise<void> => {
    const outline = (await analyse(source))?.outline;
    const card = outline && cardsOf(outline)[index];
    if (outline !== undefined && card !== undefined) await use(outline, card);
  };

  return {
    open: open?.source === source ? open : undefined,
    refusal,
    add: async (cardText, answerFrame) => {
      session.pause();
      await session.settled();
      const position = positionOf(session);
      const before = (await analyse(source))?.outline;
      const recorded = before && (await withShownRun(session, before));
      const added = recorded && addCard(recorded, position, cardText, answerFrame);
      const result = await apply(added?.outline);
      if (added === undefined || result === undefined) return;
      const cards = cardsOf(result.outline);
      const index = cards.findIndex(({ scene }) => scene === scenesIn(result.outline.rows)[added.scene]);
      setOpen(cards[index] && { ...result, index, card: cards[index] });
      // The author continues where the student will be after the answer.
      if (answerFrame !== undefined) await session.runTo(answerFrame);
    },
    edit: (index) =>
      withCard(index, (outline, card) => {
        const { frame, view } = card.scene;
        setOpen({ index, card, outline, source });
        const isShown = frame <= lastCommonFrame(outline.scenario, session.scenario());
        return (isShown ? session.runTo(frame) : showRun(session, outline, frame)).then(() => chooseView(session, view));
      }),
    update: (cardText) => {
      if (open === undefined) return;
      const changed = writeOutline(updateCard(open.outline, open.card, cardText));
      change(changed, open.card);
      setOpen({ ...open, source: changed });
    },
    close: () => setOpen(undefined),
    move: (index, direction) => withCard(index, (outline, card) => apply(moveCard(outline, card, direction))),
    remove: (index) => withCard(index, (outline, card) => apply(removeCard(outline, card))),
  };
}
