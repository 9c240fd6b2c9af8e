/** In Grade: the lessons whose questions or keys were edited after the assignment had copied them. */
import { type ReactNode, useEffect, useState } from 'react';
import { titleOf } from '#page/work/drafts.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { features } from '#ui/installed-features.ts';
import { Note, Row, Section } from '#ui/kit/pages.ts';
import { COPY_WORDS, useEditedLessons } from '#ui/kit/stored-work.ts';
import { type Assignment, fingerprintOf, type KeyChange, keyChangeOf, resultsTitleOf } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';
import { copiesIn, lessonItem } from './lesson-items.ts';
import { showView } from './route.ts';
import { notify } from './state.ts';
import { gradings } from './stored-grading.ts';
import { homework } from './stored-homework.ts';

/** Returns undefined until the edited lessons have been played. */
export function useKeyChanges(assignment: Assignment | undefined): readonly KeyChange[] | undefined {
  const copies = copiesIn(assignment);
  const pairs = useEditedLessons(copies).flatMap((lesson, at) => (lesson ? [[at, copies[at]?.source, lesson.source]] : []));
  const key = JSON.stringify(pairs);
  const [ready, setReady] = useState<{ readonly key: string; readonly changes: readonly KeyChange[] }>();
  useEffect(() => {
    let isCurrent = true;
    const compared: readonly [number, string, string][] = JSON.parse(key);
    Promise.all(compared.map((pair) => keyChangeOf(...pair, features().loadProgram))).then(
      (changes) => isCurrent && setReady({ key, changes: changes.filter((change) => change !== undefined) }),
      (error: unknown) => notify(() => String(error)),
    );
    return () => {
      isCurrent = false;
    };
  }, [key]);
  return pairs.length === 0 ? [] : ready?.key === key ? ready.changes : undefined;
}

/** Corrects the assignment in Teach, or starts one there, and grades the results with it. */
function gradeWithEdited(assignment: Assignment, { position, source }: KeyChange): void {
  const fingerprint = fingerprintOf(assignment);
  homework.keepHandedOut(assignment);
  const id = homework.startDraft(assignment);
  const draft = homework.draft(id);
  const corrected = homework.editDraft({ ...draft, items: draft.items.with(position, lessonItem(source, draft.items[position])) }, id);
  const title = resultsTitleOf(gradings.read(fingerprint).received) ?? assignment.title;
  gradings.choose(fingerprint, { gradedWith: { title, declined: [], draft: { id, title: corrected.title } } });
  void showView('grade', corrected, { replace: true, id });
}

interface KeyChangesProps {
  readonly assignment: Assignment;
  readonly changes: readonly KeyChange[];
  /** The digests of the changes in spite of which the teacher grades with the copy. */
  readonly kept: readonly string[];
}

export function KeyChanges({ assignment, changes, kept }: KeyChangesProps): ReactNode {
  const { keyChange: words } = useWords(HOMEWORK_WORDS).homework;
  const { copies } = useWords(COPY_WORDS);
  const keep = (digest: string): void => gradings.choose(fingerprintOf(assignment), { keptCopies: [...kept, digest] });
  const isSettled = changes.every(({ digest }) => kept.includes(digest));
  return (
    <Section title={isSettled ? words.settled : words.question} className={styles.section}>
      {!isSettled && <Note>{words.why}</Note>}
      <ul className={styles.items}>
        {changes.map((change) => {
          const { position, source, isBroken, digest } = change;
          const isKept = kept.includes(digest);
          return (
            <li key={position}>
              <div className={styles.grow}>
                <strong>
                  {position + 1}. {titleOf(source)}
                </strong>
                <small>{isKept ? words.kept : isBroken ? words.broken : words.differs}</small>
              </div>
              <Row>
                {!isKept && <Button onClick={() => keep(digest)}>{words.keep}</Button>}
                <Button kind={isKept ? 'quiet' : 'strong'} disabled={isBroken} onClick={() => gradeWithEdited(assignment, change)}>
                  {copies.update}
                </Button>
              </Row>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
