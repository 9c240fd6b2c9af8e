/** How fast it plays: by meaning, faster or slower, or so much virtual time in a second. */
import type { ReactNode } from 'react';
import { nearestSpeed, SPEEDS, TEMPOS } from '../../actions/time/speeds.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { Menu } from '../../controls/menu.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import styles from './transport.module.css';

export function SpeedMenu(): ReactNode {
  const { transport } = useText().screen;
  const face = <span className={styles.speedFace}>{useSpeedText()}</span>;
  return (
    <Menu title={transport.speed} name="speed" tone="bare" opensUp hasArrow face={face}>
      <Speed />
    </Menu>
  );
}

function Speed() {
  const session = useSession();
  const { transport } = useText().screen;
  const { isAutoSpeed, value, all, change } = useChoice();
  const place = nearestSpeed(value, all);
  const go = (to: number) => {
    const next = all[to];
    if (next !== undefined) change(next);
  };
  const shows = useSpeedText();
  return (
    <div className={styles.speed} data-stays-open="">
      <Button kind="icon" label={transport.slower} disabled={place === 0} onClick={() => go(place - 1)}>
        <Icon name="minus" />
      </Button>
      <input
        className={styles.slider}
        type="range"
        min={0}
        max={all.length - 1}
        step={1}
        value={place}
        aria-label={transport.speed}
        aria-valuetext={shows}
        onChange={(event) => go(Number(event.target.value))}
      />
      <Button kind="icon" label={transport.faster} disabled={place === all.length - 1} onClick={() => go(place + 1)}>
        <Icon name="plus" />
      </Button>
      <Button className={styles.mode} onClick={() => session.setPlay({ isAutoSpeed: !isAutoSpeed })}>
        {isAutoSpeed ? transport.toConstant : transport.toAutoSpeed}
      </Button>
    </div>
  );
}

function useSpeedText(): string {
  const { transport } = useText().screen;
  const { isAutoSpeed, value } = useChoice();
  return isAutoSpeed ? transport.tempo(value) : transport.shows(transport.micros(value));
}

function useChoice() {
  const session = useSession();
  const isAutoSpeed = useSessionState((state) => state.isAutoSpeed);
  const tempo = useSessionState((state) => state.tempo);
  const speed = useSessionState((state) => state.speed);
  if (isAutoSpeed) return { isAutoSpeed, value: tempo, all: TEMPOS, change: (next: number) => session.setPlay({ tempo: next }) };
  return { isAutoSpeed, value: speed, all: SPEEDS, change: (next: number) => session.setSpeed(next) };
}
