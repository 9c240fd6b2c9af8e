/** One view of the run as a picture: each view knows what it is drawn from, and says it when there is nothing to draw. */

import { type ComponentType, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { isClusterView, type ViewName } from '#scenario';
import type { Frame, FrameNumber } from '#sim';
import { EXPORT_LIMIT } from '#view/space-time';
import { outagesBetween } from '#view/summary';
import type { Catalogue } from '#view/text';
import { EXPORT_WORDS } from '#view/text';
import { timelineDrawing } from '#view/timeline';
import { lazy } from '../controls/loading/lazy.ts';
import { useView } from '../current-view.ts';
import type { Feature } from '../feature.ts';
import { useWords } from '../feature-text.ts';
import { TakeButtons, type TakeProps, useDrawn } from '../files/take.tsx';
import { type FeatureId, features } from '../installed-features.ts';
import { fitsPng, type Picture } from '../pictures/picture.ts';
import { elementPicture, stagePicture } from '../pictures/stage-picture.ts';
import { pictureStamp } from '../pictures/stamp.ts';
import { useAllMarks } from '../playback/timeline/scrubber-marks.ts';
import { useFrame, useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { CompleteLogs, useCompleteLogsSize } from '../stage/log/complete-logs.tsx';
import { useDiagramDrawing } from '../stage/space-time/use-drawing.ts';
import { useRunIndex, useTimelineScale } from '../state/run-index.ts';
import { useShownFrame } from '../state/steps/shown-frame.ts';

const VIEWS = ['stage', 'space-time', 'logs', 'timeline'] as const;
/** Pixels. The preview of wider logs would be a strip that nobody can read, and drawing it would block the page for seconds. */
const PREVIEW_WIDTH = 6_000;
const OF_FEATURES = features().list.filter(hasPicture);

export type PictureView = (typeof VIEWS)[number] | FeatureId;
export const PICTURE_VIEWS: readonly PictureView[] = [...VIEWS, ...OF_FEATURES.map(({ id }) => id)];

const PICTURES = new Map<string, ComponentType<TakeProps>>(OF_FEATURES.map(({ id }) => [id, lazy(() => pictureOf(id))]));

function hasPicture(feature: Feature): boolean {
  return feature.picture !== undefined;
}

async function pictureOf(id: FeatureId): Promise<ComponentType<TakeProps>> {
  const { Picture = () => null } = await features().fetchScreen(id);
  return Picture;
}

export function viewTitle({ layout, views, language }: Catalogue, name: ViewName): string {
  if (isClusterView(name)) return views.cluster;
  if (name === 'space-time') return layout.tabs[name];
  return features().list.find(({ view }) => view?.name === name)?.view?.title[language] ?? name;
}

/** Returns the name and the description of a picture. `current`: the title of the stage's current view. */
export function pictureWords(
  { language }: Catalogue,
  view: PictureView,
  current: string,
): { readonly name: string; readonly about: string } {
  const { exports } = EXPORT_WORDS[language];
  const feature: Feature | undefined = features().list.find(({ id }) => id === view);
  if (feature !== undefined) return { name: feature.title[language], about: feature.picture?.[language] ?? '' };
  const { views, about } = exports.picture;
  const name = view === 'stage' ? exports.picture.current(current) : views[view as keyof typeof views];
  return { name, about: about[view as keyof typeof about](EXPORT_LIMIT) };
}

interface ViewPictureProps extends TakeProps {
  readonly view: PictureView;
  readonly from: FrameNumber;
  readonly to: FrameNumber;
}

export function ViewPicture({ view, from, to, ...take }: ViewPictureProps) {
  switch (view) {
    case 'stage':
      return <StagePicture {...take} />;
    case 'space-time':
      return <SpaceTimePicture first={Math.min(from, to)} last={Math.max(from, to)} {...take} />;
    case 'logs':
      return <LogPicture {...take} />;
    case 'timeline':
      return <TimelinePicture {...take} />;
    default: {
      const Picture = PICTURES.get(view);
      return Picture === undefined ? null : <Picture {...take} />;
    }
  }
}

function StagePicture(take: TakeProps) {
  const text = useText();
  const frame = useFrame();
  const setup = useSetup();
  const { name } = useView();
  const drawn = useDrawn();
  const draw = useDiagramDrawing();
  // On the screen the diagram may be scrolled, and has no key.
  const isRedrawn = name === 'space-time';
  const make = () => (isRedrawn ? drawn(draw(undefined, frame.number)) : stagePicture(text.screen.stage.label, pictureStamp(text, setup)));
  const place = isClusterView(name) ? `${frame.number}` : `${name}-view-${frame.number}`;
  return <TakeButtons {...take} place={place} make={make} />;
}

interface SpaceTimePictureProps extends TakeProps {
  readonly first: FrameNumber;
  readonly last: FrameNumber;
}

function SpaceTimePicture({ first, last, ...take }: SpaceTimePictureProps) {
  const drawn = useDrawn();
  const draw = useDiagramDrawing();
  const head = useSessionState((state) => state.head);
  const [from, to] = [Math.min(first, head), Math.min(last, head)];
  return <TakeButtons {...take} place={`${from}-${to}`} make={() => drawn(draw(from, to))} />;
}

function LogPicture(take: TakeProps) {
  const text = useWords(EXPORT_WORDS);
  const [frame] = useShownFrame();
  const setup = useSetup();
  const logs = useRef<HTMLElement>(null);
  const [isRendered, setRendered] = useState(false);
  const title = text.exports.picture.at(text.screen.log.title, frame.number);
  const size = useCompleteLogsSize();
  // The preview and both buttons share one picture.
  const drawn = useRef<{ readonly frame: Frame; readonly picture: Picture | undefined }>(undefined);
  const make = () => {
    if (drawn.current?.frame === frame) return drawn.current.picture;
    // Long logs are costly to render, so they exist only while their picture is made.
    flushSync(() => setRendered(true));
    const picture = logs.current === null ? undefined : elementPicture(logs.current, title, pictureStamp(text, setup));
    setRendered(false);
    drawn.current = { frame, picture };
    return picture;
  };
  return (
    <>
      <TakeButtons
        {...take}
        place={`${frame.number}`}
        make={make}
        isTooLargeForPng={!fitsPng(size)}
        isTooWideForPreview={size.width > PREVIEW_WIDTH}
      />
      {isRendered && createPortal(<CompleteLogs ref={logs} title={title} />, document.body)}
    </>
  );
}

function TimelinePicture(take: TakeProps) {
  const text = useWords(EXPORT_WORDS);
  const drawn = useDrawn();
  const frame = useFrame();
  const run = useRunIndex();
  const scale = useTimelineScale();
  const marks = useAllMarks();
  const { picture } = text.exports;
  const title = picture.over(picture.views.timeline, 0, run.last.number);
  const outages = outagesBetween(useSession(), 0, run.last.number);
  return (
    <TakeButtons
      {...take}
      place={`${frame.number}`}
      make={() => drawn(timelineDrawing(run, scale, { marks, outages }, frame.number, text, title))}
    />
  );
}
