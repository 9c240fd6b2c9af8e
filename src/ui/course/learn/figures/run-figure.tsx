/** A run that is only watched, played in its chapter with its predictions. It shares its progress with the lesson's own screen. */

import { type CSSProperties, type ReactNode, useMemo, useRef, useState } from 'react';
import { type Choice, type CourseId, type CourseRun, type Place, type ScenarioFile, saidIn } from '#scenario';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import { lazy } from '../../../controls/loading/lazy.ts';
import { reveal } from '../../../controls/offer-focus.ts';
import { PageLink } from '../../../controls/screens/page-link.tsx';
import { useBox } from '../../../controls/use-box.ts';
import { withWholeAssignments } from '../../../controls/whole-assignments.ts';
import { useWords } from '../../../feature-text.ts';
import { useText } from '../../../session-context.tsx';
import { useHasRoomForLargeFigure, useIsPhone } from '../../../state/layout.ts';
import { openLesson } from '../../../state/open-lesson.ts';
import type { Activity } from '../../content/chapters/chapters.ts';
import { stopCaption } from '../../content/chapters/sections.ts';
import { CHAPTER_STOPS } from '../../content/etcd/stops.ts';
import { PICTURE_WIDTH } from '../../content/pictures/pictures.ts';
import { plainQuestion } from '../../content/runs/plain-questions.ts';
import { builtInFile } from '../../lesson/course-content.ts';
import { useCourseRun } from '../../lesson/course-run.ts';
import { firstAnswers, statusOf } from '../../lesson/progress/chapter-progress.ts';
import { keepFirstTry, reach, stepReached, useProgress } from '../../lesson/progress/progress.ts';
import { lessonLink } from '../../lesson/titles.ts';
import { Poster } from '../../slides/pictures/run-picture.tsx';
import { useHasBeenNear, useLive } from '../../slides/pictures/visibility.ts';
import { describeActivity, StatusMark } from '../activity-card.tsx';
import { FigureFrame } from './figure-frame.tsx';
import { type FigureStop, pictureOfStop, stagedRun, stopToResume } from './figure-stops.ts';

const LiveRun = lazy(async () => (await import('./live-run.tsx')).LiveRun);

/** In pixels. With the first, the figure fits a phone's window. */
const STAGE_HEIGHT = 310;
const LARGE_STAGE_HEIGHT = 410;

/** A poster's width is a multiple of this, so that resizing the window does not draw one for every pixel. */
const POSTER_STEP = 20;

interface Target {
  /** The index of a stop. */
  readonly at: number;
  /** `jump` does not play what lies between. */
  readonly by: 'play' | 'answer' | 'jump';
}

function sceneTexts({ language }: Catalogue, id: string, file: ScenarioFile): readonly string[] {
  const { course: words } = COURSE_WORDS[language];
  const scenes = file.steps.flatMap(({ action }) => {
    if (action.type !== 'beat') return [];
    const note = (language === 'zh' && file.zh.get(action.name)?.[1]) || action.note;
    return { scene: action.name, name: saidIn(action.name, file, language), note };
  });
  const captions = CHAPTER_STOPS[id]?.flatMap(({ scene, caption }) =>
    caption === undefined ? scenes.filter((each) => each.scene === scene) : stopCaption(caption, language),
  );
  return (captions ?? scenes).map(({ name, note }) => `${words.right} ${words.named(name)} ${note}`);
}

/** Returns each question together with each reply to a wrong answer. */
function questionTexts({ language }: Catalogue, id: string, file: ScenarioFile): readonly string[] {
  const { course: words } = COURSE_WORDS[language];
  const written = file.steps.flatMap(({ action }) => (action.type === 'ask' ? { text: action.question, choices: action.choices } : []));
  const plain = plainQuestion(id, language);
  return [...written, ...(plain ? [plain] : [])].flatMap(({ text, choices }) =>
    choices.map(({ reply }) => `${saidIn(text, file, language)} ${words.figure.wrong} ${saidIn(reply, file, language)}`),
  );
}

export function RunFigure({ activity }: { readonly activity: Activity }): ReactNode {
  const text = useWords(COURSE_WORDS);
  const { course: words } = text;
  const { id, stageHeight: ownHeight = STAGE_HEIGHT } = activity;
  const stageHeight = Math.max(ownHeight, useHasRoomForLargeFigure() ? LARGE_STAGE_HEIGHT : 0);
  const of = useMemo((): CourseId => ({ kind: 'lessons', id }), [id]);
  const file = useMemo(() => builtInFile(id) as ScenarioFile, [id]);
  const { title, about } = useMemo(() => describeActivity(text, of), [text, of]);
  const progress = useProgress();
  const status = statusOf(progress, activity);
  const element = useRef<HTMLElement>(null);
  const isNear = useHasBeenNear(element);
  const { isLive, start } = useLive(element);
  const { run: played, failure } = useCourseRun(isLive ? of : null);
  const { run, stops, target, stop, isHere, setArrived, goTo } = useStops(of, played);
  const step = stop && run?.steps[stop.step];
  const question = step?.question?.decision ? plainQuestion(id, text.language) : step?.question;
  const choose = ({ isRight }: Choice): void => {
    keepFirstTry(of, stop?.step ?? 0, isRight, undefined);
    if (isRight) goTo({ at: target.at + 1, by: 'answer' });
  };
  const begin = (): void => {
    // The caption is at the figure's top, which may be above the window.
    reveal(element.current);
    start();
  };
  const next = (): void => {
    if (stop === undefined) begin();
    else if (!isHere) goTo({ at: target.at, by: 'jump' });
    else goTo({ at: (target.at + 1) % stops.length, by: 'play' });
  };
  const scene = step && (
    <>
      {target.by === 'answer' && <strong>{words.right} </strong>}
      {isHere && <strong>{words.named(step.name)} </strong>}
      {isHere ? withWholeAssignments(step.note) : words.watch}
    </>
  );
  return (
    <div style={{ '--stage-height': `${stageHeight}px` } as CSSProperties} data-tall={ownHeight > STAGE_HEIGHT}>
      <FigureFrame
        ref={element}
        id={id}
        title={words.figure.watch(title)}
        status={status === 'done' && <StatusMark status={status} answers={firstAnswers(progress, [activity])} />}
        link={<LessonLink of={of} />}
        place={stop && { at: target.at, count: stops.length }}
        text={scene ?? failure ?? about}
        texts={[...sceneTexts(text, id, file), ...questionTexts(text, id, file)]}
        question={isHere && stop?.hasActed ? question : undefined}
        onChoose={choose}
        onBack={() => goTo({ at: target.at - 1, by: 'jump' })}
        onNext={next}
        nextLabel={stop === undefined ? (status === 'begun' ? words.goOn : text.views.start) : isHere ? undefined : words.figure.skip}
      >
        {isNear && <FirstScene id={id} file={file} height={stageHeight} />}
        {run && stop && <LiveRun run={run} stop={stop} jumps={target.by === 'jump'} onArrive={setArrived} />}
      </FigureFrame>
    </div>
  );
}

interface Stops {
  readonly run: CourseRun | undefined;
  readonly stops: readonly FigureStop[];
  readonly target: Target;
  /** Undefined while the run is not open. */
  readonly stop: FigureStop | undefined;
  readonly isHere: boolean;
  readonly setArrived: (stop: Place) => void;
  readonly goTo: (target: Target) => void;
}

/** Each time the run opens, it continues at the stored step. */
function useStops(of: CourseId, run: CourseRun | undefined): Stops {
  const { language } = useText();
  const isPhone = useIsPhone();
  const staged = useMemo(() => run && stagedRun(of.id, run, language, isPhone), [of, run, language, isPhone]);
  const stops = staged?.stops ?? [];
  const first = useMemo((): Target => ({ at: stopToResume(staged?.stops ?? [], stepReached(of)), by: 'jump' }), [of, staged]);
  const [chosen, setChosen] = useState<Target & { readonly run: CourseRun | undefined }>();
  const [arrived, setArrived] = useState<Place>();
  const target = chosen !== undefined && chosen.run === run ? chosen : first;
  const stop = stops[target.at];
  const goTo = (to: Target): void => {
    setChosen({ ...to, run });
    reach(of, stops[to.at]?.storedStep ?? 0, to.at === stops.length - 1);
  };
  return { run: staged?.run, stops, target, stop, isHere: stop !== undefined && arrived === stop, setArrived, goTo };
}

function FirstScene({ id, file, height }: { readonly id: string; readonly file: ScenarioFile; readonly height: number }): ReactNode {
  const [box, size] = useBox();
  const width = Math.max(PICTURE_WIDTH, size.width - (size.width % POSTER_STEP));
  const isPhone = useIsPhone();
  const spec = useMemo(() => {
    const first = CHAPTER_STOPS[id]?.[0];
    const picture = first === undefined ? { hide: file.course.hide ?? [] } : { scene: first.scene, ...pictureOfStop(first, isPhone) };
    return { run: id, ...picture, width, height };
  }, [id, file, width, height, isPhone]);
  return <div ref={box}>{size.width > 0 && <Poster spec={spec} />}</div>;
}

function LessonLink({ of }: { readonly of: CourseId }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <PageLink href={lessonLink(of)} onOpen={() => openLesson({ ...of })}>
      {words.figure.open}
    </PageLink>
  );
}
