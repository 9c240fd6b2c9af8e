/** The editor of a lecture. Every change is saved at once and can be undone. */

import { type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { useWorkStore } from '#page/work/store.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { historyOf, UndoButtons, undoActions, useUndoKeys } from '#ui/kit/editing.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import { analyse, finishedRun } from '../analysis.ts';
import styles from '../create.module.css';
import { AddPart } from './add-part.tsx';
import { exceededLimit, LECTURE, LECTURE_LIMITS, LECTURE_PREFIX, type Lecture, type LectureLimit, type Part } from './lecture.ts';
import { isUnknown, type LectureDeck } from './lecture-parts.ts';
import { LectureActions, LectureLink } from './lecture-sharing.tsx';
import { type Editing, PartCard, TitleCard } from './part-card.tsx';

/** Returns the texts of the author's parts that have an error. */
function useBrokenSources({ parts }: Lecture): readonly string[] {
  const sources = JSON.stringify(parts.flatMap((part) => (part.type === 'own' ? part.source : [])));
  const [broken, setBroken] = useState<readonly string[]>([]);
  useEffect(() => {
    let isWanted = true;
    const check = async (): Promise<void> => {
      const found: string[] = [];
      for (const source of JSON.parse(sources)) {
        const run = isWanted ? finishedRun(await analyse(source)) : undefined;
        if (run === undefined || run.start !== undefined) found.push(source);
      }
      if (isWanted) setBroken(found);
    };
    void check();
    return () => {
      isWanted = false;
    };
  }, [sources]);
  return broken;
}

interface LectureEditorProps {
  readonly id: string;
  readonly lecture: Lecture;
  readonly deck: LectureDeck;
}

export function LectureEditor({ id, lecture, deck }: LectureEditorProps): ReactNode {
  const { create } = useWords(CREATE_WORDS);
  const { lecture: words } = create;
  const store = useWorkStore();
  const key = LECTURE_PREFIX + id;
  const [refused, setRefused] = useState<LectureLimit>();
  const [expanded, expand] = useState<number>();
  const broken = useBrokenSources(lecture);
  const history = historyOf(key, JSON.stringify(lecture));
  const actions = undoActions(history, (text) => store.write(LECTURE, key, JSON.parse(text)));
  useUndoKeys(actions);
  const change: Editing['change'] = (changes, field) => {
    const changed = { ...lecture, ...changes };
    const text = JSON.stringify(changed);
    const limit = text.length > history.source.length ? exceededLimit(changed) : undefined;
    setRefused(limit);
    if (limit !== undefined) return;
    history.edit(text, field, performance.now());
    store.write(LECTURE, key, changed);
  };
  const editing: Editing = { lecture, deck, expanded, expand, change };
  const limit = refused ?? exceededLimit(lecture);
  const firstBroken = lecture.parts.findIndex((part) => isUnknown(part) || (part.type === 'own' && broken.includes(part.source)));
  const isReady = firstBroken < 0 && exceededLimit(lecture) === undefined;
  return (
    <>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.title}
          <input
            value={lecture.title}
            maxLength={LECTURE_LIMITS.title}
            onChange={({ target }) => change({ title: target.value }, 'title')}
          />
        </label>
        <LectureActions lecture={lecture} deck={deck} isReady={isReady} />
      </div>
      <div className={styles.toolbar}>
        <AddButtons {...editing} />
        <UndoButtons history={actions} />
        {store.isSaved(key) && <span className={styles.saved}>{create.saved}</span>}
        {store.unsavedKeys().includes(key) && <p role="alert">{words.notSaved}</p>}
        {firstBroken >= 0 && <p role="status">{words.correctFirst(firstBroken + 1)}</p>}
        {limit !== undefined && <p role="alert">{words.overLimit[limit](LECTURE_LIMITS[limit].toLocaleString('en'))}</p>}
      </div>
      <ol className={styles.parts} aria-label={words.parts}>
        <TitleCard {...editing} />
        {lecture.parts.map((part, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place.
          <PartCard key={at} editing={editing} at={at} isBroken={part.type === 'own' && broken.includes(part.source)} />
        ))}
      </ol>
      <p className={styles.muted}>{words.adding}</p>
      {isReady && lecture.parts.length > 0 && <LectureLink lecture={lecture} />}
      <StoredWork />
    </>
  );
}

/** A new part follows the expanded one, or else the last. */
function AddButtons({ lecture: { parts }, expanded = parts.length, expand, change }: Editing): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const [isPicking, setPicking] = useState(false);
  const add = (part: Part): void => {
    change({ parts: parts.toSpliced(expanded, 0, part) });
    expand(Math.min(expanded, parts.length) + 1);
  };
  const addSlide = (): void => {
    flushSync(() => add({ type: 'slide', title: words.newSlide, text: '' }));
    // Only the expanded part has fields, and its first is the title.
    const title = document.querySelector<HTMLInputElement>(`.${styles.parts} :is(input, textarea)`);
    title?.focus();
    title?.select();
  };
  return (
    <>
      <Button onClick={addSlide}>
        <Icon name="plus" size={14} />
        {words.addSlide}
      </Button>
      <Button onClick={() => setPicking(true)}>
        <Icon name="plus" size={14} />
        {words.add}
      </Button>
      {isPicking && <AddPart onAdd={add} onClose={() => setPicking(false)} />}
    </>
  );
}
