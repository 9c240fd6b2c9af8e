/** The lecturer's assignment: its items, ways to add more, and its link. */

import { type ReactNode, useState } from 'react';
import { COURSE, courseFile, saidIn } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { StoredWork } from '#ui/files/stored-work.tsx';
import { useText } from '#ui/session-context.tsx';
import { type Assignment, HOMEWORK_LIMITS, type Item, type Section } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { sectionTitle } from '../view/index.ts';
import { AddChange } from './add-change.tsx';
import styles from './homework.module.css';
import { addItem, addLesson } from './opening.ts';
import { showView } from './route.ts';
import { ShareDocument } from './share-document.tsx';
import { FIRST_SPEC, SpecFields } from './spec-fields.tsx';
import { replaceDraft, setDraft, useStoredHomework } from './state.ts';
import { homework, newAssignment } from './stored-homework.ts';
import { useWorksheet } from './use-worksheet.ts';

const COUNTS = Array.from({ length: HOMEWORK_LIMITS.count }, (_, i) => i + 1);
const BUILT_IN_KINDS = ['lessons', 'challenges'] as const;

export function Compose(): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { compose: words } = all;
  const draft = useStoredHomework().draft();
  const sheet = useWorksheet(draft);
  const isEmpty = draft.items.length === 0;
  return (
    <>
      <p>{words.about}</p>
      <StoredWork />
      <section className={styles.card} aria-label={words.items}>
        <div className={styles.row}>
          <label className={`${styles.field} ${styles.grow}`}>
            {words.name}
            <input
              value={draft.title}
              maxLength={HOMEWORK_LIMITS.text}
              onChange={({ target }) => setDraft({ ...draft, title: target.value })}
            />
          </label>
          {!isEmpty && <Button onClick={() => replaceDraft(newAssignment())}>{words.startNew}</Button>}
        </div>
        {isEmpty && <p className={styles.hint}>{words.empty}</p>}
        <ol className={styles.items}>
          {draft.items.map((_, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: items have no identity but their position.
            <ItemRow key={at} at={at} section={sheet?.sections[at]} />
          ))}
        </ol>
      </section>
      <AddItem />
      {!isEmpty && (
        <section className={styles.card} aria-label={words.share}>
          <div className={styles.row}>
            <h2 className={styles.grow}>{words.share}</h2>
            <Button onClick={() => void showView('solve', draft)}>{words.preview}</Button>
          </div>
          <ShareDocument document={draft} onShare={() => homework.keepHandedOut(draft)} />
          <p className={styles.hint}>
            {words.keep} {words.notSecure}
          </p>
        </section>
      )}
      <EarlierDrafts />
    </>
  );
}

/** The drafts that were replaced, and copies from conflicts and restored files. */
function EarlierDrafts(): ReactNode {
  const { compose, untitled } = useWords(HOMEWORK_WORDS).homework;
  const { earlier: words } = compose;
  const drafts = useStoredHomework().earlierDrafts();
  const [confirming, setConfirming] = useState<Assignment>();
  if (drafts.length === 0) return null;
  return (
    <section className={styles.card} aria-label={words.title}>
      <h2>{words.title}</h2>
      <ul className={styles.items}>
        {drafts.map(([key, draft]) => (
          <li key={key}>
            <div className={styles.grow}>
              <strong>{draft.title || untitled}</strong>
              <small>{words.items(draft.items.length)}</small>
            </div>
            <Button onClick={() => homework.reopenEarlier(key)}>{words.open}</Button>
            {confirming === draft ? (
              <Button autoFocus onClick={() => homework.removeEarlier(key)} onBlur={() => setConfirming(undefined)}>
                {words.confirm}
              </Button>
            ) : (
              <Button kind="icon" label={words.remove(draft.title || untitled)} onClick={() => setConfirming(draft)}>
                <Icon name="close" />
              </Button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

function ItemRow({ at, section }: { readonly at: number; readonly section: Section | undefined }): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const draft = useStoredHomework().draft();
  const others = draft.items.toSpliced(at, 1);
  const moveTo = (to: number): void => setDraft({ ...draft, items: others.toSpliced(to, 0, draft.items[at] as Item) });
  const type = section?.tasks[0]?.type === 'challenge' ? 'challenge' : section?.item.type;
  return (
    <li>
      <div className={styles.grow}>
        <strong>
          {at + 1}. {section?.tasks[0]?.type === 'change' ? section.tasks[0].text : section && sectionTitle(words, section)}
        </strong>
        <small>{section && type ? `${words.itemTypes[type]} · ${words.points(section.tasks.length)}` : words.loading}</small>
      </div>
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
        <Button onClick={() => addItem({ type: 'logs', ...spec, count })}>{words.addQuestions}</Button>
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
