/** One part in the editor of a lecture: its heading and buttons, and its form while it is expanded. */

import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { moveItem } from '#ui/kit/editing.ts';
import { closingStory, type DeckPart, TextSlide } from '#ui/kit/slides.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import styles from '../create.module.css';
import { Field } from '../field.tsx';
import { ICONS } from '../icons.ts';
import { drafts, openDraft } from '../open-draft.ts';
import { LECTURE_LIMITS, type Lecture, type Part, sourceOf } from './lecture.ts';
import { isUnknown, type LectureDeck } from './lecture-parts.ts';
import { SlideTextField } from './slide-text-field.tsx';

export interface Editing {
  readonly lecture: Lecture;
  readonly deck: LectureDeck;
  /** The position in the deck of the part whose form is open. */
  readonly expanded: number | undefined;
  readonly expand: (position: number | undefined) => void;
  /** Consecutive changes to one `field` are undone together. */
  readonly change: (changes: Partial<Lecture>, field?: string) => void;
}

export function TitleCard({ deck, expanded, expand, change }: Editing): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const isOpen = expanded === 0;
  return (
    <li className={styles.card} data-open={isOpen}>
      <div className={styles.cardHead}>
        <button type="button" aria-expanded={isOpen} onClick={() => expand(isOpen ? undefined : 0)}>
          <strong>{deck.title}</strong>
          <small>{words.titleSlide}</small>
        </button>
      </div>
      {isOpen && (
        <PartForm
          deck={deck}
          position={0}
          onChange={(field, value, isOwnStep) => change({ [field]: value }, isOwnStep ? undefined : field)}
        />
      )}
    </li>
  );
}

interface PartCardProps {
  readonly editing: Editing;
  /** The index in the lecture's parts. */
  readonly at: number;
  readonly isBroken: boolean;
}

export function PartCard({ editing: { lecture, deck, expanded, expand, change }, at, isBroken }: PartCardProps): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  const part = lecture.parts[at] as Part;
  const others = lecture.parts.toSpliced(at, 1);
  const position = at + 1;
  const isOpen = expanded === position;
  const source = sourceOf(part);
  const latest = part.type === 'own' ? drafts.read(part.id)?.source : undefined;
  const update = (changes: object, field?: string): void => change({ parts: lecture.parts.with(at, { ...part, ...changes }) }, field);
  const rearrange = (parts: readonly Part[]): void => {
    change({ parts });
    expand(undefined);
  };
  const editLesson = (copy: string): void => {
    const id = drafts.start(copy);
    update({ type: 'own', id, source: copy });
    openDraft(id);
  };
  return (
    <li className={styles.card} data-open={isOpen}>
      <div className={styles.cardHead}>
        <button type="button" aria-expanded={isOpen} onClick={() => expand(isOpen ? undefined : position)}>
          <strong>
            {position}. {deck.parts[position]?.title}
          </strong>
          <small>{isUnknown(part) ? words.lecture.unknown : words.lecture.types[part.type]}</small>
          {isBroken && <span className={styles.error}>{words.lecture.broken}</span>}
        </button>
        <Button
          kind="icon"
          label={words.up(position)}
          disabled={at === 0}
          data-move="up"
          onClick={({ currentTarget }) => void moveItem(currentTarget, () => rearrange(others.toSpliced(at - 1, 0, part)))}
        >
          <Icon path={ICONS.up} size={14} />
        </Button>
        <Button
          kind="icon"
          label={words.down(position)}
          disabled={at === others.length}
          data-move="down"
          onClick={({ currentTarget }) => void moveItem(currentTarget, () => rearrange(others.toSpliced(at + 1, 0, part)))}
        >
          <Icon name="down" size={14} />
        </Button>
        <Button kind="icon" label={words.remove(position)} onClick={({ detail }) => detail < 2 && rearrange(others)}>
          <Icon path={ICONS.remove} size={16} />
        </Button>
      </div>
      {latest !== undefined && latest !== source && (
        <p className={styles.notice}>
          {words.lecture.differs}
          <Button onClick={() => update({ source: latest })}>{words.lecture.update}</Button>
        </p>
      )}
      {isOpen && !isUnknown(part) && (
        <PartForm
          deck={deck}
          position={position}
          onChange={(field, value, isOwnStep) => update({ [field]: value }, isOwnStep ? undefined : `${at} ${field}`)}
        >
          {source !== undefined && <Button onClick={() => editLesson(source)}>{words.lecture.editLesson}</Button>}
          <ClosingStory part={deck.parts[position]} onRemove={() => update({ story: undefined })} />
        </PartForm>
      )}
    </li>
  );
}

function ClosingStory({ part, onRemove }: { readonly part: DeckPart | undefined; readonly onRemove: () => void }): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  const rule = closingStory(part);
  return rule && <Button onClick={onRemove}>{create.lecture.removeStory(rule[language].title)}</Button>;
}

interface PartFormProps {
  readonly deck: LectureDeck;
  readonly position: number;
  readonly onChange: (field: 'title' | 'text' | 'notes', value: string, isOwnStep?: boolean) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

function PartForm({ deck, position, onChange, children }: PartFormProps): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => void form.current?.scrollIntoView({ block: 'nearest' }), []);
  const part = deck.parts[position];
  if (part === undefined) return null;
  return (
    <div ref={form} className={styles.form}>
      {(part.type === 'title' || part.type === 'slide') && (
        <div className={styles.slideForm}>
          <div className={styles.parts}>
            {position > 0 && (
              <Field
                label={words.slideTitle}
                value={part.title}
                max={LECTURE_LIMITS.title}
                onChange={(value) => onChange('title', value)}
              />
            )}
            <SlideTextField value={part.text} onChange={(value, isOwnStep) => onChange('text', value, isOwnStep)} />
          </div>
          <div className={styles.slide} inert>
            <TextSlide {...part} />
          </div>
        </div>
      )}
      <Field label={words.notes} value={part.notes} max={LECTURE_LIMITS.text} isLong onChange={(value) => onChange('notes', value)} />
      <div className={styles.row}>
        <Button onClick={() => deck.present(position)}>{words.presentFrom}</Button>
        {children}
      </div>
    </div>
  );
}
