/** The run for a room: the picture and one sentence, above a footer that gives way to the controls. Fetched when somebody presents. */

import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { ShowLogsButton, useIsFreePlay, useIsManual, useSlide } from '#ui/kit/free-play.ts';
import { focusContent } from '#ui/kit/screens.ts';
import { type DeckPlace, deckPlaceOf, ExperimentSlide, NextSlidePictures, RESUME_DECK, SlideAnnouncer, TextSlide } from '#ui/kit/slides.ts';
import { useComparison, useIsStoryLoading, useShowScene } from '#ui/kit/stage.tsx';
import { COURSE_WORDS } from '#view/text';
import { CardCode, CardOffer, cardOffer, MomentCode } from './codes.tsx';
import { ComparedOr } from './compared-or.tsx';
import { Footer } from './footer.tsx';
import { Ink, Laser } from './ink.tsx';
import { LinkNotice } from './link-notice.tsx';
import { NextExperiment } from './next-experiment.tsx';
import styles from './present.module.css';
import { asksQuestions, STOPS, usePresentation, usePresentedLesson, usePresentedStop } from './presented-lesson.ts';
import { PresenterControls } from './presenter-controls.tsx';
import { SceneWords } from './scene-words.tsx';
import { SCENES } from './show.ts';
import { Slide } from './slide.tsx';
import { useSlideStories } from './slide-stories.ts';
import { useSpeaker } from './speaker.ts';
import { StopWords } from './stop-words.tsx';
import { STORY } from './story-navigator.ts';
import { useIsPointerResting } from './use-pointer-rest.ts';
import { usePresenterKeys } from './use-presenter-keys.ts';
import { useShow } from './use-show.ts';

export function Present(): ReactNode {
  const route = useRoute();
  const place = deckPlaceOf(route);
  // After a reload or Back, only the lecture's screen can open a slide again.
  const lacksDeck = route.parameters.from === 'lecture' && place === undefined;
  useEffect(() => {
    const { from = '', ...parameters } = route.parameters;
    if (lacksDeck) navigate({ screen: from, parameters, data: RESUME_DECK }, { replace: true });
  }, [lacksDeck, route]);
  return lacksDeck ? null : <Presentation place={place} />;
}

function Presentation({ place }: { readonly place: DeckPlace | undefined }): ReactNode {
  const { present, course } = useWords(COURSE_WORDS);
  const lesson = usePresentedLesson();
  const hasVotes = useMemo(() => lesson !== null && asksQuestions(lesson), [lesson]);
  const part = place?.deck.parts[place.position];
  const hasRun = part === undefined || part.type === 'lesson';
  useShowScene({ isHidden: !hasRun, playsAfterCommands: false });
  const failure = usePresentation();
  useSlide(lesson === null && place === undefined ? 'playhead' : undefined);
  const isFreePlay = useIsFreePlay();
  const runNavigator = useComparison()?.story === undefined ? SCENES : STORY;
  const show = useShow(useSlideStories(lesson === null && place === undefined ? runNavigator : STOPS), hasRun);
  const speaker = useSpeaker(show, place);
  usePresenterKeys(show, speaker.open);
  useContrast(show.contrast);
  const still = useIsPointerResting();
  // A lesson in Manual plays by itself from stop to stop.
  const isManual = useIsManual() && hasRun && lesson === null && runNavigator === SCENES;
  const showsControls = !still || isManual || isFreePlay || speaker.blocked;
  const root = useRef<HTMLElement>(null);
  useEffect(() => focusContent(root.current), []);
  return (
    <section
      ref={root}
      className={styles.present}
      aria-label={present.label}
      data-still={still}
      data-controls={showsControls}
      data-ink={show.ink}
    >
      {(part?.type === 'title' || part?.type === 'slide') && (
        <div className={styles.whole} data-spoken="">
          <TextSlide {...part} presentedFrom={place?.startsAtEnd ? 'end' : 'start'} />
        </div>
      )}
      {part?.type === 'experiment' && (
        <div className={styles.whole}>
          <ExperimentSlide key={place?.position} experiment={part.experiment} />
        </div>
      )}
      {failure !== undefined && (
        <div className={styles.whole} role="alert">
          <TextSlide type="slide" title={part?.title ?? ''} text={`${course.broken}\n\n${failure}`} />
        </div>
      )}
      {lesson !== null && failure === undefined && <LessonSlide place={place} />}
      {lesson === null && hasRun && <RunSlide hasSpeakerWindow={speaker.isInUse} />}
      {!hasRun && <LinkNotice key={`notice ${place?.position}`} />}
      {place !== undefined && part !== undefined && !('text' in part) && <NextSlidePictures place={place} />}
      {place !== undefined && <NextExperiment place={place} />}
      <Ink key={show.page} on={show.ink} />
      <Laser />
      {(lesson !== null || !hasRun) && <SlideAnnouncer parent={root} slide={`${place?.position} ${lesson?.id} ${failure}`} />}
      <Footer />
      <PresenterControls
        show={show}
        hasRun={hasRun && failure === undefined}
        place={place}
        onSpeaker={speaker.open}
        blocked={speaker.blocked}
      />
      {show.qr && ((hasVotes && !isFreePlay) || !hasRun ? <CardCode /> : <MomentCode />)}
      {show.dark && <div className={styles.dark} role="img" aria-label={present.dark} />}
    </section>
  );
}

function RunSlide({ hasSpeakerWindow }: { readonly hasSpeakerWindow: boolean }): ReactNode {
  const isStoryLoading = useIsStoryLoading();
  return (
    <>
      <ComparedOr>{!isStoryLoading && <SceneWords hasSpeakerWindow={hasSpeakerWindow} />}</ComparedOr>
      {isStoryLoading ? <div className={styles.picture} /> : <Slide />}
    </>
  );
}

/** Shows no picture until the lesson's run is open, because the session still holds the previous one. */
function LessonSlide({ place }: { readonly place: DeckPlace | undefined }): ReactNode {
  const scene = usePresentedStop();
  const offer = scene && cardOffer(scene, place);
  return (
    <>
      <ComparedOr isAuthored={scene?.isAtStop !== false}>
        <StopWords />
      </ComparedOr>
      <div className={styles.picture} data-offer={offer}>
        {scene !== undefined && <Slide />}
        <ShowLogsButton className={styles.showLogs} />
        {offer !== undefined && <CardOffer offer={offer} />}
      </div>
    </>
  );
}

/** The page's own high contrast, for as long as the presentation wants it. */
function useContrast(on: boolean): void {
  useEffect(() => {
    const { dataset } = document.documentElement;
    const before = dataset.contrast;
    if (!on) return undefined;
    dataset.contrast = 'more';
    return () => {
      dataset.contrast = before ?? 'normal';
    };
  }, [on]);
}
