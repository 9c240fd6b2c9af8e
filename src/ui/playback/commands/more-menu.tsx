/** The menu that holds whatever does not fit into a phone's row of commands. */
import { type MouseEvent, type ReactNode, useEffect, useState } from 'react';
import { Menu, useCloseMenu } from '../../controls/menu.tsx';
import { useText } from '../../session-context.tsx';
import { useIsEditorShown } from '../../stage/editor-shown.ts';
import styles from './more-menu.module.css';

/** These open a further menu, are pressed several times in a row, or answer in place. */
const STAYS_OPEN = '[aria-expanded], [data-stays-open] *, [data-edits] *';

interface MoreMenuProps {
  /** Buttons that come and go. The menu opens upwards, so at its top they move no other row. */
  readonly passing: ReactNode;
  /** Each is a row. */
  readonly children: ReactNode;
}

/** Pressing a button closes the menu. */
export function MoreMenu({ passing, children }: MoreMenuProps): ReactNode {
  const { more } = useText().layout.menus;
  return (
    <Menu title={more} name="more" align="end" face={more} opensUp hasArrow>
      <Rows>
        <div className={styles.passing}>{passing}</div>
        {children}
      </Rows>
    </Menu>
  );
}

function Rows({ children }: { readonly children: ReactNode }): ReactNode {
  const close = useCloseMenu();
  const isEditingLogs = useIsEditorShown();
  const [wasEditingLogs] = useState(isEditingLogs);
  useEffect(() => {
    if (isEditingLogs !== wasEditingLogs) close();
  }, [isEditingLogs, wasEditingLogs, close]);
  const closeAfterChoice = ({ target }: MouseEvent): void => {
    if ((target as Element).closest('button')?.matches(STAYS_OPEN) === false) close();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the clicks come from buttons, also by keyboard.
    <div className={styles.rows} onClick={closeAfterChoice}>
      {children}
    </div>
  );
}
