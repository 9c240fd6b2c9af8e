/** How the diagram is looked at, and what is taken along. */
import type { RefObject } from 'react';
import type { AxisMode, SpaceTimePlan } from '#view/space-time';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { Menu, useCloseMenu } from '../controls/menu.tsx';
import { useSession, useText } from '../session-context.tsx';
import { useHeartbeats } from '../state/heartbeats.ts';
import { setOptions, useOptions, zoomBy } from './options.ts';
import { SaveMenu } from './save-menu.tsx';
import styles from './space-time.module.css';

const MODES: readonly AxisMode[] = ['elide', 'time', 'order'];

interface ToolbarProps {
  readonly plan: SpaceTimePlan;
  readonly scroller: RefObject<HTMLDivElement | null>;
}

export function Toolbar({ plan, scroller }: ToolbarProps) {
  const { spaceTime } = useText();
  const session = useSession();
  const { mode, follow, list } = useOptions();
  const face = (
    <>
      <span className={styles.narrowOnly}>
        <Icon name="time" />
      </span>
      <span className={styles.wideOnly}>{spaceTime.axisShort[mode]}</span>
    </>
  );
  return (
    <div className={styles.toolbar} data-needs-page data-paper="no">
      <Menu face={face} label={`${spaceTime.axisTitle}: ${spaceTime.axis[mode]}`} title={spaceTime.axisTitle}>
        <AxisChoice />
      </Menu>
      <Button kind="icon" label={spaceTime.wider} onClick={() => zoomBy(session, -1)}>
        <Icon name="minus" />
      </Button>
      <Button kind="icon" label={spaceTime.closer} onClick={() => zoomBy(session, 1)}>
        <Icon name="plus" />
      </Button>
      <Button
        kind="icon"
        label={plan.down ? spaceTime.turn.down : spaceTime.turn.right}
        onClick={() => setOptions(session, { down: !plan.down })}
      >
        <svg width="18" height="18" viewBox="0 0 20 20" aria-hidden="true">
          <path
            d={plan.down ? 'M4 10h12M12 6l4 4-4 4' : 'M10 4v12M6 12l4 4 4-4'}
            fill="none"
            stroke="currentColor"
            strokeWidth="1.7"
            strokeLinecap="round"
            strokeLinejoin="round"
          />
        </svg>
      </Button>
      <Button kind="icon" label={spaceTime.follow} aria-pressed={follow} onClick={() => setOptions(session, { follow: !follow })}>
        <Icon name="pin" />
      </Button>
      <Button
        kind="icon"
        label={list ? spaceTime.diagram : spaceTime.list}
        aria-pressed={list}
        onClick={() => setOptions(session, { list: !list })}
      >
        <Icon name="events" />
      </Button>
      <SaveMenu plan={plan} scroller={scroller} />
    </div>
  );
}

function AxisChoice() {
  const close = useCloseMenu();
  const { spaceTime } = useText();
  const session = useSession();
  const { mode } = useOptions();
  const [heartbeats, setHeartbeats] = useHeartbeats();
  return (
    <div className={styles.choice}>
      {MODES.map((each) => (
        <label key={each}>
          <input
            type="radio"
            name="space-time-axis"
            checked={mode === each}
            onChange={() => {
              setOptions(session, { mode: each });
              close();
            }}
          />
          {spaceTime.axis[each]}
        </label>
      ))}
      <label>
        <input type="checkbox" checked={heartbeats} onChange={(event) => setHeartbeats(event.target.checked)} />
        {spaceTime.heartbeats}
      </label>
    </div>
  );
}
