/** Mounts the real stage without the page around it, with the page's styles and fonts. For browser tests. */
import { sideMargin } from './screens.testkit.ts';
import '#testkit/page-features';
import { createElement as h, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { afterAll, onTestFinished, vi } from 'vitest';
import { cdp, page } from 'vitest/browser';
import { Slide } from '#features/present/ui/slide.tsx';
import { fetchProgram } from '#programs';
import { type CourseRun, type Place, presetScenario, type Scenario, type StageView, wantedAct } from '#scenario';
import { openEmbeddedSession, type Session } from '#session';
import { regionFrame } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { SlideStage } from '../../app/layout/slide-stage.tsx';
import workspace from '../../app/layout/workspace.module.css';
import { Shell } from '../../app/shell.tsx';
import { useLessonOnStage } from '../../course/lesson/lesson-scene.ts';
import { slideLayoutOf } from '../../course/slides/slide-layout.ts';
import { NARRATOR_PART } from '../../state/language/narrator.ts';
import { useIsNarrow } from '../../state/layout.ts';
import { loadPresetScenes } from '../../state/scenes/preset-scenes.ts';
import { type StageScene, WithScene } from '../../state/stage-scene.ts';
import { namesLogsView } from '../board/proportion.ts';
import { Stage } from '../stage.tsx';
import { causeFaults } from './cause.testkit.ts';
import { layoutFaults } from './layout-faults.testkit.ts';
import { unpaintedMessages } from './messages.testkit.ts';
import type { Screen } from './screens.testkit.ts';
import { hiddenSubjects, type Subject } from './subjects.testkit.ts';

await NARRATOR_PART.fetch();

export interface Shown {
  readonly frame: number;
  /** The user's choice of view. */
  readonly view?: StageView;
  readonly scene?: Partial<StageScene>;
  /** A position in a lesson, from which the scene follows. */
  readonly lesson?: { readonly run: CourseRun; readonly place: Place };
}

export interface MountedStage {
  readonly element: HTMLElement;
  readonly session: Session;
  /** Resolves when the picture is at rest. */
  readonly show: (shown: Shown) => Promise<void>;
  readonly visible: (selector: string) => HTMLElement[];
  /** Lists every text, control, message and given subject that is covered or clipped, and a wrong cause. Mount only one stage. */
  readonly faults: (subjects?: readonly Subject[]) => string[];
}

const NO_ADDRESS = { read: () => '', write: () => {}, push: () => {}, onChange: () => () => {} };

/**
 * Shows a scenario, or the preset with that id, until the test ends. Motion is reduced.
 *
 * @example
 * const stage = await mountStage(PHONE, 'leader-crash', { frame: 60 });
 * expect(stage.faults()).toEqual([]);
 */
export async function mountStage(screen: Screen, run: Scenario | string, first: Shown): Promise<MountedStage> {
  const { width, height } = screen.viewport;
  const fonts = [...document.fonts].map((font) => font.load());
  await Promise.all([page.viewport(width, height), emulateTouch(width < 500), emulateMotion('reduce'), ...fonts]);
  const session = openEmbeddedSession(fetchProgram, NO_ADDRESS);
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  onTestFinished(() => {
    root.unmount();
    element.remove();
    session.dispose();
  });
  await session.openScenario(typeof run === 'string' ? presetScenario(run, undefined, WITH_PROGRAMS) : run, first.frame);
  await loadPresetScenes(session);

  async function show(shown: Shown): Promise<void> {
    await goTo(session, shown.frame);
    session.chooseView(shown.view ?? null);
    flushSync(() => root.render(h(Shell, { session }, h(Host, { screen, shown }))));
    await untilAtRest(element, session);
    if (element.querySelector('[data-part="stage"]') === null) throw new Error(`The stage is not drawn: ${element.textContent}`);
  }

  await show(first);
  return {
    element,
    session,
    show,
    visible: (selector) => [...element.querySelectorAll<HTMLElement>(selector)].filter((each) => each.getBoundingClientRect().width > 0),
    faults: (subjects = []) => {
      const { cursor, region } = session.store.getState();
      const { flights } = regionFrame(session.frame(cursor), region ?? 1);
      return [...hiddenSubjects(subjects), ...unpaintedMessages(flights), ...causeFaults(session), ...layoutFaults()];
    },
  };
}

/** A run stops at each violation on the way. */
async function goTo(session: Session, frame: number): Promise<void> {
  const cursor = (): number => session.store.getState().cursor;
  while (cursor() !== frame) {
    const before = cursor();
    await session.runTo(frame);
    if (cursor() === before) throw new Error(`The run did not reach step ${frame}.`);
  }
}

interface HostProps {
  readonly screen: Screen;
  readonly shown: Shown;
}

/** Stands for the workspace and the presentation. It has their attributes that the stage's styles read. */
function Host({ screen, shown }: HostProps): ReactNode {
  const height = `${screen.stageHeight[shown.lesson ? 'lesson' : 'run']}px`;
  const style = { display: 'grid', gridTemplate: 'minmax(0, 1fr) / minmax(0, 1fr)', height, minHeight: 0, overflow: 'hidden' };
  const isPresented = screen.host === 'present';
  const isPage = screen.host === 'page';
  const ownRun = isPresented ? h(Slide) : h(Stage, { hasDivider: isPage, hasPanels: isPage });
  const stage = h(WithScene, { scene: shown.scene ?? {} }, shown.lesson ? h(LessonStage, { screen, shown }) : ownRun);
  const className = screen.host === 'embed' ? workspace.bare : workspace.app;
  const attributes = { className, style, 'data-layout': 'learn', 'data-narrow': useIsNarrow() };
  return h(
    'main',
    attributes,
    h(
      'section',
      {
        style: { ...style, gridArea: '1 / 1', '--slide-margin': `${sideMargin(screen)}px` },
        'data-ink': isPresented ? false : undefined,
      },
      stage,
    ),
  );
}

function LessonStage({ screen, shown }: HostProps): ReactNode {
  const { run, place } = shown.lesson;
  const step = run.steps[place.step];
  const isPresented = screen.host === 'present';
  useLessonOnStage({ run, step, isEnd: false, isAsked: !isPresented || place.hasActed });
  if (isPresented) return h(WithScene, { scene: { isLesson: true } }, h(SlideStage, slideLayoutOf(run.steps, step)));
  const command = wantedAct(run, place)?.command;
  const outlined = command !== undefined && 'node' in command ? [command.node] : (step.points ?? []);
  const scene = { isLesson: true, hasLargeLogs: namesLogsView(run.steps), outlined };
  return h(WithScene, { scene }, h(Stage, { hasPanels: screen.host === 'page' }));
}

/** Animation frames without a change after which the picture is at rest, and the most that it may take. */
const FRAMES = { unchanged: 3, limit: 600 };

export async function untilAtRest(element: HTMLElement, session: Session): Promise<void> {
  let markup = '';
  let unchanged = 0;
  for (let waited = 0; unchanged < FRAMES.unchanged; waited += 1) {
    if (waited > FRAMES.limit) throw new Error('The stage does not come to rest.');
    await Promise.all([vi.dynamicImportSettled(), session.idle(), document.fonts.ready]);
    await new Promise(requestAnimationFrame);
    const running = document.getAnimations().filter(isRunningToAnEnd);
    for (const animation of running) animation.finish();
    const current = element.innerHTML;
    unchanged = current === markup && running.length === 0 ? unchanged + 1 : 0;
    markup = current;
  }
}

function isRunningToAnEnd({ playState, effect }: Animation): boolean {
  return playState === 'running' && Number.isFinite(effect.getComputedTiming().endTime);
}

export async function emulateMotion(value: 'reduce' | 'no-preference'): Promise<void> {
  await cdp().send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value }] });
}

async function emulateTouch(enabled: boolean): Promise<void> {
  await cdp().send('Emulation.setTouchEmulationEnabled', { enabled });
}

// The next test file runs in the same tab.
afterAll(() => Promise.all([emulateTouch(false), emulateMotion('no-preference')]));
