/** The built-in unit in Teach. */

import type { ReactNode } from 'react';
import { navigate } from '#page/route.ts';
import { newWorkId } from '#page/work/store.ts';
import { deflate } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import type { LessonOffer } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards, Section } from '#ui/kit/pages.ts';
import { Miniature } from '#ui/kit/slides.ts';
import { COURSE_CHAPTERS } from '#ui/kit/unit.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import type { Lecture } from '../lecture/lecture.ts';
import { deckOf } from '../lecture/lecture-parts.ts';
import { editCopy } from '../lecture/open-lecture.ts';
import { unitAssignment } from './assignment.ts';
import { topicOf, UNIT_LECTURES, unitLecture } from './unit.ts';

/** A lecturer's copy has a seed of its own, so that students cannot try out their variants here. */
const TRIAL_SEED = 2014;

/** The chapters whose pictures stand for the lectures. */
const PICTURED_CHAPTERS = { elections: 'elections', safety: 'commit-rule', practice: 'persistence' } as const;

export function UnitList(): ReactNode {
  const { unit: words } = useWords(CREATE_WORDS).create;
  return (
    <Section title={words.title} note={words.summary}>
      <Cards>
        {UNIT_LECTURES.map((unit) => (
          <LectureCard key={unit} unit={unit} />
        ))}
      </Cards>
      <Cards columns={2}>
        <HomeworkCard />
        <LabCard />
      </Cards>
    </Section>
  );
}

function LectureCard({ unit }: { readonly unit: (typeof UNIT_LECTURES)[number] }): ReactNode {
  const text = useWords(CREATE_WORDS);
  const { unit: words, lecture: lectureWords } = text.create;
  const lecture = unitLecture(unit, text.language) as Lecture;
  const chapter = COURSE_CHAPTERS.find(({ id }) => id === PICTURED_CHAPTERS[unit]);
  const page = { screen: 'lecture', parameters: { unit } };
  const actions = (
    <>
      <Button kind="strong" onClick={() => deckOf(text, lecture, { unit }).present(0)}>
        {lectureWords.present}
      </Button>
      <Button kind="link" onClick={() => navigate(page)}>
        {words.slides}
      </Button>
      <Button kind="link" onClick={() => editCopy(lecture, 'built-in')}>
        {lectureWords.editCopy}
      </Button>
    </>
  );
  const title = `${UNIT_LECTURES.indexOf(unit) + 1}. ${topicOf(lecture)}`;
  return (
    <Card title={title} text={words.about[unit]} picture={chapter && <Miniature picture={chapter.picture} />} to={page} actions={actions} />
  );
}

function HomeworkCard(): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  const { unit: words } = create;
  const tryOut = async (): Promise<void> =>
    navigate({ screen: 'homework', parameters: { homework: await deflate(unitAssignment(language, TRIAL_SEED)) } });
  const copy = (opensShare: boolean): void => {
    const offer: LessonOffer = { source: unitAssignment(language, Math.floor(Math.random() * 2 ** 32)), opensShare };
    navigate({ screen: 'assignment', parameters: { id: newWorkId() }, data: offer });
  };
  const actions = (
    <>
      <Button onClick={() => copy(true)}>{words.handOut}</Button>
      <Button kind="link" onClick={() => void tryOut()}>
        {words.tryOut}
      </Button>
      <Button kind="link" onClick={() => copy(false)}>
        {create.lecture.editCopy}
      </Button>
    </>
  );
  return <Card title={words.assignment.title} text={words.about.assignment} actions={actions} />;
}

function LabCard(): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  const { unit: words } = create;
  const sheet = unitLecture('lab', language) as Lecture;
  const actions = (
    <>
      <Button onClick={() => navigate({ screen: 'lecture', parameters: { unit: 'lab', show: 'handout' } })}>{words.openHandout}</Button>
      <Button kind="link" onClick={() => navigate({ screen: 'code', parameters: { exercise: 'own' } })}>
        {words.tryOut}
      </Button>
      <Button kind="link" onClick={() => editCopy(sheet, 'built-in')}>
        {create.lecture.editCopy}
      </Button>
    </>
  );
  return <Card title={sheet.title} text={words.about.lab} actions={actions} />;
}
