/** The built-in unit in Teach. */

import type { ReactNode } from 'react';
import { navigate } from '#page/route.ts';
import { newWorkId } from '#page/work/store.ts';
import { deflate } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import styles from '../create.module.css';
import type { Lecture } from '../lecture/lecture.ts';
import { deckOf } from '../lecture/lecture-parts.ts';
import { editCopy } from '../lecture/open-lecture.ts';
import { unitAssignment } from './assignment.ts';
import { UNIT_LECTURES, unitLecture } from './unit.ts';

/** A lecturer's copy has a seed of its own, so that students cannot try out their variants here. */
const TRIAL_SEED = 2014;

interface UnitItem {
  readonly title: string;
  readonly about: string;
  readonly open: () => void;
  /** The main button. */
  readonly label: string;
  readonly start: () => void;
  readonly copy: () => void;
}

export function UnitList(): ReactNode {
  const text = useWords(CREATE_WORDS);
  const { unit: words, lecture: lectureWords } = text.create;
  const lectureItem = (unit: (typeof UNIT_LECTURES)[number] | 'lab'): UnitItem => {
    const lecture = unitLecture(unit, text.language) as Lecture;
    return {
      title: lecture.title,
      about: words.about[unit],
      open: () => navigate({ screen: 'lecture', parameters: { unit } }),
      label: words.present,
      start: () => deckOf(text, lecture, { unit }).present(0),
      copy: () => editCopy(lecture),
    };
  };
  const answer = (): void =>
    void deflate(unitAssignment(text.language, TRIAL_SEED)).then((homework) => navigate({ screen: 'homework', parameters: { homework } }));
  const copy = (): void => {
    const source = unitAssignment(text.language, Math.floor(Math.random() * 2 ** 32));
    navigate({ screen: 'assignment', parameters: { id: newWorkId() }, data: { source } });
  };
  const openSheet = (): void => navigate({ screen: 'lecture', parameters: { unit: 'lab', show: 'handout' } });
  const items: readonly UnitItem[] = [
    ...UNIT_LECTURES.map(lectureItem),
    { title: words.assignment.title, about: words.about.assignment, open: answer, label: words.tryOut, start: answer, copy },
    { ...lectureItem('lab'), open: openSheet, label: lectureWords.handout.title, start: openSheet },
  ];
  return (
    <>
      <h2>{words.title}</h2>
      <ul className={styles.parts} aria-label={words.title}>
        {items.map((item) => (
          <li key={item.title} className={`${styles.offer} ${styles.unitItem}`}>
            <button type="button" onClick={item.open}>
              <strong>{item.title}</strong>
              <small>{item.about}</small>
            </button>
            <Button onClick={item.start}>{item.label}</Button>
            <Button onClick={item.copy}>{lectureWords.editCopy}</Button>
          </li>
        ))}
      </ul>
    </>
  );
}
