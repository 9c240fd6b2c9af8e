/** A lecture: its editor for the author, its list of parts for a reader, one of its slides, or its handout. */

import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { navigate, type RouteParameters, useRoute } from '#page/route.ts';
import { useWorkStore } from '#page/work/store.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { WorkElsewhere } from '#ui/kit/editing.ts';
import { Crumbs, Page } from '#ui/kit/pages.ts';
import { PartRules } from '#ui/kit/rules.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { ExperimentSlide, RESUME_DECK, SlideAnnouncer, SlideText, TextSlide } from '#ui/kit/slides.ts';
import { CREATE_WORDS, type CreateText } from '../../text/index.ts';
import styles from '../create.module.css';
import { unitLecture } from '../unit/unit.ts';
import { Handout } from './handout.tsx';
import {
  type Damage,
  EMPTY_LECTURE,
  isLecture,
  LECTURE,
  LECTURE_LIMITS,
  LECTURE_PREFIX,
  type Lecture,
  type LectureProblem,
  unpackLecture,
} from './lecture.ts';
import { LectureEditor } from './lecture-editor.tsx';
import { deckOf, isUnknown, type LectureDeck } from './lecture-parts.ts';
import { LectureActions } from './lecture-sharing.tsx';
import { editCopy } from './open-lecture.ts';

export function LectureScreen(): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  const {
    parameters: { id = 'draft', lecture: payload, unit },
    data,
  } = useRoute();
  const store = useWorkStore();
  // A tab of an earlier release may have stored a lecture since this page loaded.
  useEffect(() => store.upgrade(LECTURE));
  const [given, parameters] = useMemo((): readonly [Lecture | LectureProblem | undefined, RouteParameters] => {
    if (payload !== undefined) return [unpackLecture(payload), { lecture: payload }];
    return unit === undefined ? [undefined, { id }] : [unitLecture(unit, language) ?? 'damaged', { unit }];
  }, [id, payload, unit, language]);
  const lecture: Lecture | LectureProblem | Damage =
    Object(data).problem ?? given ?? store.read(LECTURE, LECTURE_PREFIX + id) ?? EMPTY_LECTURE;
  return (
    <Page
      title={create.lecture.label}
      above={<Crumbs parents={[{ title: create.teach, to: { screen: 'teach' } }]} />}
      printsHead={false}
      className={styles.lecturePage}
    >
      <div className={styles.teach}>
        {!isLecture(lecture) ? (
          <Refusal problem={lecture} />
        ) : (
          <WorkElsewhere
            isStored={lecture !== EMPTY_LECTURE}
            message={create.lecture.elsewhere.message}
            startLabel={create.lecture.elsewhere.startNew}
          >
            <OpenLecture key={payload ?? unit ?? id} lecture={lecture} parameters={parameters} />
          </WorkElsewhere>
        )}
      </div>
    </Page>
  );
}

function OpenLecture({ lecture, parameters }: { readonly lecture: Lecture; readonly parameters: RouteParameters }): ReactNode {
  const text = useWords(CREATE_WORDS);
  const route = useRoute();
  const deck = useMemo(() => deckOf(text, lecture, parameters), [text, lecture, parameters]);
  const position = Number(route.parameters.item);
  const part = deck.parts[position];
  // After a reload or Back, the route names the part that was open.
  useEffect(() => {
    if (part !== undefined && route.data === RESUME_DECK) deck.present(position);
    else if (part?.type === 'lesson') deck.open(position);
  });
  // On the way back to Present, the reader would discard the place at which a rule has covered the slide.
  if (part !== undefined) return route.data !== RESUME_DECK && <SlideReader deck={deck} position={position} />;
  if (route.parameters.show === 'handout') return <Handout key={text.language + JSON.stringify(lecture)} deck={deck} />;
  return parameters.id === undefined ? (
    <Reader lecture={lecture} deck={deck} />
  ) : (
    <LectureEditor id={parameters.id} lecture={lecture} deck={deck} />
  );
}

function damageText(words: CreateText['create']['lecture']['damage'], damage: Damage): string {
  if ('line' in damage) return words.line(damage.line);
  const { field, part } = damage;
  return words.field(field, part, field === 'version' || field === 'parts' || field === 'type' ? words[field] : words.text);
}

function Refusal({ problem }: { readonly problem: LectureProblem | Damage }): ReactNode {
  const { refused, overLimit, cannotOpen, damage } = useWords(CREATE_WORDS).create.lecture;
  if (typeof problem === 'object') return <p role="alert">{cannotOpen(damageText(damage, problem))}</p>;
  const isLimit = problem === 'parts' || problem === 'title' || problem === 'text' || problem === 'characters';
  return (
    <p role="alert">
      {isLimit ? cannotOpen(overLimit[problem](LECTURE_LIMITS[problem].toLocaleString('en'))) : refused[problem]}{' '}
      {problem === 'later-version' && <UpdateOffer />}
    </p>
  );
}

function Reader({ lecture, deck }: { readonly lecture: Lecture; readonly deck: LectureDeck }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const hasAllParts = !lecture.parts.some(isUnknown);
  return (
    <>
      <h2>{deck.title}</h2>
      <SlideText text={lecture.text ?? ''} />
      {!hasAllParts && <UpdateOffer />}
      <div className={styles.row}>
        <LectureActions lecture={lecture} deck={deck} isReady={hasAllParts} />
        <Button onClick={() => editCopy(lecture)}>{words.editCopy}</Button>
      </div>
      <ol className={styles.parts} aria-label={words.parts}>
        {lecture.parts.map((part, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place.
          <li key={at} className={styles.offer}>
            <button type="button" disabled={isUnknown(part)} onClick={() => deck.open(at + 1)}>
              <strong>
                {at + 1}. {deck.parts[at + 1]?.title}
              </strong>
              <small>{isUnknown(part) ? words.unknown : words.types[part.type]}</small>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

/** A slide outside Present, for a student who reads the lecture. */
function SlideReader({ deck, position }: { readonly deck: LectureDeck; readonly position: number }): ReactNode {
  const {
    create: { lecture: words },
    present,
  } = useWords(CREATE_WORDS);
  const part = deck.parts[position];
  const root = useRef<HTMLDivElement>(null);
  const last = deck.parts.length - 1;
  if (part === undefined || part.type === 'lesson') return null;
  return (
    <>
      <div className={styles.row}>
        <Button onClick={() => navigate({ screen: 'lecture', parameters: deck.parameters })}>{words.back}</Button>
        <Button disabled={position === 0} onClick={() => deck.open(position - 1)}>
          {words.previous}
        </Button>
        <Button disabled={position === last} onClick={() => deck.open(position + 1)}>
          {words.next}
        </Button>
        <Button kind="strong" onClick={() => deck.present(position)}>
          {words.presentFrom}
        </Button>
        <PartRules deck={deck} position={position} />
      </div>
      <div ref={root} className={styles.slide} data-reading data-spoken="">
        {part.type === 'experiment' ? <ExperimentSlide key={position} experiment={part.experiment} /> : <TextSlide {...part} />}
      </div>
      <SlideAnnouncer parent={root} slide={`${position}`} />
      {position > 0 && <p className={styles.muted}>{present.part(position, last)}</p>}
    </>
  );
}
