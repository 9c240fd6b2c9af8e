/** A run inside another page: the stage, its caption, and the controls that the address asks for. */

import { useEffect } from 'react';
import { currentUrl } from '#page/address.ts';
import { type ScreenRoute, startRouter, useRoute } from '#page/route.ts';
import { openEmbeddedSession } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { features } from '#ui/installed-features.ts';
import { ShortcutListener } from '#ui/keys/shortcut-listener.ts';
import { Workspace } from '#ui/layout/workspace.tsx';
import { Overlays } from '#ui/overlays/overlays.tsx';
import { ScreenBody } from '#ui/screens/screen-body.tsx';
import { LAB_SCREEN, LESSON_SCREEN, SCREENS, screenNamed } from '#ui/screens/screen-list.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { lessonAddress } from '#ui/share/lesson-address.ts';
import { momentAddress } from '#ui/share/moment.ts';
import { Shell } from '#ui/shell.tsx';
import { followLessonRoute, useLesson } from '#ui/state/open-lesson.ts';
import styles from './embed.module.css';
import { type Control, embedOptions, originOf } from './options.ts';
import { talkToParent } from './talk.ts';

const OPTIONS = embedOptions(currentUrl().search);

/** An embed does not present. Without panels, it shows a run or a lesson, whatever else its link carries. */
const EMBEDDED_SCREENS = SCREENS.map((screen): ScreenRoute => {
  const isShown = OPTIONS.layout === undefined ? screen === LAB_SCREEN || screen === LESSON_SCREEN : screen.place !== 'whole-window';
  return isShown ? screen : { name: screen.name, showsRun: true };
});

const session = openEmbeddedSession(features().loadProgram, startRouter(EMBEDDED_SCREENS));
followLessonRoute(session);

export function EmbedApp() {
  return (
    <Shell session={session}>
      <Screen />
    </Shell>
  );
}

function Screen() {
  const text = useText();
  const { controls, height, layout } = OPTIONS;
  useEffect(() => {
    return window.parent === window ? undefined : talkToParent(session, text, OPTIONS.origin ?? originOf(document.referrer));
  }, [text]);
  const { open: lesson } = useLesson();
  // A lesson moves its run by itself.
  const shown = lesson === null || lesson.kind === 'challenges' ? controls : [];
  const named = screenNamed(useRoute().screen);
  const screen = EMBEDDED_SCREENS.includes(named) ? named : LAB_SCREEN;
  if (!screen.showsRun) {
    return (
      <div className={styles.page}>
        <ScreenBody screen={screen} />
      </div>
    );
  }
  return (
    <Workspace
      mode={layout === undefined ? 'bare' : 'panels'}
      embed={{ label: text.share.frame.label, height, controls }}
      header={<h1 className="hidden-text">{text.share.frame.label}</h1>}
      footer={<Foot controls={shown} />}
      aside={screen.place === 'beside-stage' ? <ScreenBody screen={screen} /> : undefined}
    >
      <ShortcutListener />
      <Overlays />
    </Workspace>
  );
}

function Foot({ controls }: { readonly controls: readonly Control[] }) {
  const session = useSession();
  const { screen, share } = useText();
  const { open: lesson } = useLesson();
  const open = async () => {
    const address = await (lesson === null ? momentAddress(session) : lessonAddress(session, lesson, {}, true));
    window.open(address, '_blank', 'noopener');
  };
  return (
    <footer className={styles.foot}>
      {controls.includes('play') && <Play />}
      {controls.includes('step') && (
        <>
          <Button kind="icon" label={screen.transport.previous} onClick={() => session.previous()}>
            <Icon name="previous" size={20} />
          </Button>
          <Button kind="icon" label={screen.transport.next} onClick={() => void session.next()}>
            <Icon name="next" size={20} />
          </Button>
        </>
      )}
      {controls.includes('scrub') ? <Scrub /> : <span className={styles.space} />}
      <Position />
      <Button kind="plain" onClick={() => void open()}>
        {share.frame.open}
      </Button>
    </footer>
  );
}

function Play() {
  const session = useSession();
  const { transport } = useText().screen;
  const playing = useSessionState((state) => state.playing);
  return (
    <Button kind="strong" label={playing ? transport.pause : transport.play} onClick={() => (playing ? session.pause() : session.play())}>
      <Icon name={playing ? 'pause' : 'play'} size={20} />
    </Button>
  );
}

function Scrub() {
  const session = useSession();
  const { transport } = useText().screen;
  const cursor = useSessionState((state) => state.cursor);
  const head = useSessionState((state) => state.head);
  return (
    <input
      className={styles.scrub}
      type="range"
      min={0}
      max={head}
      value={cursor}
      aria-label={transport.scrubber}
      aria-valuetext={transport.position(cursor, head)}
      onChange={(event) => session.seek(Number(event.target.value))}
    />
  );
}

function Position() {
  const { transport } = useText().screen;
  const cursor = useSessionState((state) => state.cursor);
  return (
    <span className={styles.position}>
      {transport.step} <span className="number">{cursor}</span>
    </span>
  );
}
