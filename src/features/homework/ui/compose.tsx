/** The lecturer's assignment: its items, ways to add more, and its link. */

import { type ReactNode, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { COURSE, courseFile, saidIn } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { StoredWork, useAuthoredWork } from '#ui/kit/stored-work.ts';
import { useText } from '#ui/session-context.tsx';
import { type Assignment, fingerprintOf, HOMEWORK_LIMITS, type Item, pointsOf, type Section } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { sectionTitle } from '../view/index.ts';
import { AddChange } from './add-change.tsx';
import styles from './homework.module.css';
import { addItem, addLesson } from './opening.ts';
import { draftId, showView } from './route.ts';
import { ShareDocument } from './share-document.tsx';
import { FIRST_SPEC, SpecFields } from './spec-fields.tsx';
import { notify, setDraft, useStoredHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { useWorksheet } from './use-worksheet.ts';

const COUNTS = Array.from({ length: HOMEWORK_LIMITS.count }, (_, i) => i + 1);
const BUILT_IN_KINDS = ['lessons', 'challenges'] as const;

export function Compose(): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const id = draftId(useRoute());
  const draft = useStoredHomework().draft(id);
  const sheet = useWorksheet(draft);
  const isEmpty = draft.items.length === 0;
  return (
    <>
      <p>{words.about}</p>
      <Heading draft={draft} />
      <section className={styles.card} aria-label={words.items}>
        <h2>{words.items}</h2>
        <p className={styles.hint}>{isEmpty ? words.empty : words.pointsAbout(HOMEWORK_LIMITS.points)}</p>
        {homework.handedOut(fingerprintOf(draft)) !== undefined && <p>{words.handedOut}</p>}
        <ol className={styles.items}>
          {draft.items.map((_, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: items have no identity but their position.
            <ItemRow key={at} draft={draft} at={at} section={sheet?.sections[at]} />
          ))}
        </ol>
      </section>
      <AddItem />
      {!isEmpty && (
        <section className={styles.card} aria-label={words.share}>
          <div className={styles.row}>
            <h2 className={styles.grow}>{words.share}</h2>
            <Button onClick={() => void showView('solve', draft, { id })}>{words.preview}</Button>
          </div>
          <ShareDocument document={draft} onShare={() => homework.keepHandedOut(draft)} />
          <p className={styles.hint}>
            {words.keep} {words.notSecure}
          </p>
        </section>
      )}
      <StoredWork />
    </>
  );
}

/** The fields that students read and grading ignores. */
function Heading({ draft }: { readonly draft: Assignment }): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const { title, instructions = '', due = '' } = draft;
  return (
    <div className={styles.card}>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.name}
          <input value={title} maxLength={HOMEWORK_LIMITS.text} onChange={({ target }) => setDraft({ ...draft, title: target.value })} />
        </label>
        <label className={styles.field}>
          {words.due}
          <input
            type="date"
            max="9999-12-31"
            value={due}
            onChange={({ target }) => setDraft({ ...draft, due: target.value || undefined })}
          />
        </label>
      </div>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.instructions(HOMEWORK_LIMITS.instructions)}
          <textarea
            rows={2}
            value={instructions}
            maxLength={HOMEWORK_LIMITS.instructions}
            onChange={({ target }) => setDraft({ ...draft, instructions: target.value || undefined })}
          />
        </label>
      </div>
    </div>
  );
}

interface ItemRowProps {
  readonly draft: Assignment;
  readonly at: number;
  /** Undefined while the lessons are being played. */
  readonly section: Section | undefined;
}

function ItemRow({ draft, at, section }: ItemRowProps): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const item = draft.items[at] as Item;
  const others = draft.items.toSpliced(at, 1);
  const moveTo = (to: number): void => setDraft({ ...draft, items: others.toSpliced(to, 0, item) });
  const setPoints = (text: string): void => {
    const points = text === '' ? undefined : Number(text);
    if (/^(?:[1-9]\d*)?$/.test(text) && (points ?? 0) <= HOMEWORK_LIMITS.points) addItem({ ...item, points }, at);
    else notify(({ print }) => print.range(1, HOMEWORK_LIMITS.points));
  };
  const type = section?.tasks[0]?.type === 'challenge' ? 'challenge' : section?.item.type;
  const edited = useAuthoredWork().find(({ id, source }) => item.type === 'lesson' && id === item.draft && source !== item.source);
  return (
    <li>
      <div className={styles.grow}>
        <strong>
          {at + 1}. {section?.tasks[0]?.type === 'change' ? section.tasks[0].text : section && sectionTitle(words, section)}
        </strong>
        <small>{section && type ? `${words.itemTypes[type]} · ${words.points(pointsOf(section.tasks))}` : words.loading}</small>
      </div>
      {edited !== undefined && <Button onClick={() => void addLesson(edited.source ?? '', edited.id)}>{words.compose.update}</Button>}
      <label className={styles.points}>
        {words.compose.points}
        <input
          inputMode="numeric"
          value={item.points ?? ''}
          placeholder={`${section?.tasks.length ?? ''}`}
          disabled={section?.tasks.length === 0}
          onChange={({ target }) => setPoints(target.value)}
        />
      </label>
      <Button kind="icon" label={words.compose.up} disabled={at === 0} onClick={() => moveTo(at - 1)}>
        <Icon path="M10 16V4M5 9l5-5 5 5" />
      </Button>
      <Button kind="icon" label={words.compose.down} disabled={at === others.length} onClick={() => moveTo(at + 1)}>
        <Icon path="M10 4v12M5 11l5 5 5-5" />
      </Button>
      <Button kind="icon" label={words.compose.remove} onClick={() => setDraft({ ...draft, items: others })}>
        <Icon name="close" />
      </Button>
    </li>
  );
}

/** Picks one of the author's lessons and challenges. */
function AddDraft(): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const lessons = useAuthoredWork().filter(({ source }) => source !== undefined);
  const [id, setId] = useState<string>();
  const chosen = lessons.find((lesson) => lesson.id === id) ?? lessons[0];
  if (chosen === undefined) return null;
  return (
    <div className={styles.row}>
      <label className={`${styles.field} ${styles.grow}`}>
        {words.drafts}
        <select value={chosen.id} onChange={({ target }) => setId(target.value)}>
          {lessons.map((lesson) => (
            <option key={lesson.id} value={lesson.id}>
              {lesson.title} · {lesson.detail}
            </option>
          ))}
        </select>
      </label>
      <Button onClick={() => void addLesson(chosen.source ?? '', chosen.id)}>{words.addDraft}</Button>
    </div>
  );
}

function AddItem(): ReactNode {
  const { compose: words, spec: labels } = useWords(HOMEWORK_WORDS).homework;
  const { course, language } = useText();
  const [spec, setSpec] = useState(FIRST_SPEC);
  const [count, setCount] = useState(2);
  const [builtIn, setBuiltIn] = useState(COURSE.find(({ kind }) => kind === 'lessons')?.id);
  const [own, setOwn] = useState('');
  const titleOf = (id: string): string => {
    const file = courseFile(id);
    return file === undefined ? id : saidIn(file.title, file, language);
  };
  return (
    <section className={styles.card} aria-label={words.add}>
      <h2>{words.add}</h2>
      <AddDraft />
      <div className={styles.row}>
        <SpecFields spec={spec} onChange={setSpec} />
        <label className={styles.field}>
          {labels.count}
          <select value={count} onChange={({ target }) => setCount(Number(target.value))}>
            {COUNTS.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </label>
        <Button onClick={() => addItem({ type: 'logs', ...spec, count, ...(spec.question === 'entry' && { generator: 2 }) })}>
          {words.addQuestions}
        </Button>
      </div>
      <AddChange />
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.builtIn}
          <select value={builtIn} onChange={({ target }) => setBuiltIn(target.value)}>
            {BUILT_IN_KINDS.map((kind) => (
              <optgroup key={kind} label={course.kinds[kind]}>
                {COURSE.filter((each) => each.kind === kind).map(({ id }) => (
                  <option key={id} value={id}>
                    {titleOf(id)}
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        </label>
        <Button onClick={() => void addLesson(COURSE.find(({ id }) => id === builtIn)?.text ?? '')}>{words.addBuiltIn}</Button>
      </div>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.own}
          <textarea rows={2} value={own} placeholder={words.ownHint} onChange={({ target }) => setOwn(target.value)} />
        </label>
        <Button disabled={own.trim() === ''} onClick={() => void addLesson(own).then((isAdded) => isAdded && setOwn(''))}>
          {words.addOwn}
        </Button>
      </div>
    </section>
  );
}
