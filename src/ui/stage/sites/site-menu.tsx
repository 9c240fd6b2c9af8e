/** The menu of a site, and the table that it opens. */

import { type ReactNode, useEffect, useRef } from 'react';
import { sitesAmong } from '#view/network';
import { siteActions } from '#view/sites';
import { useAnchored } from '../../controls/anchored.ts';
import { type MenuItem, useCloseOutside } from '../../controls/context-menu.tsx';
import { useEscape } from '../../controls/escape-stack.ts';
import menu from '../../controls/menu.module.css';
import { useWords } from '../../feature-text.ts';
import { useFrame, useSession, useSetup } from '../../session-context.tsx';
import { giveCommand, useCanGive } from '../../state/commands/allowed-commands.ts';
import type { ObjectMenu } from '../menus/action-menus.ts';
import styles from './site-table.module.css';
import { CurrentSiteTable } from './site-table.tsx';
import { SITE_WORDS } from './text/index.ts';

/** Each action is one undo step. */
export function useSiteMenu(name: string, showTable: () => void): ObjectMenu {
  const session = useSession();
  const frame = useFrame();
  const canGive = useCanGive();
  const { site: words, sites } = useWords(SITE_WORDS);
  const ids = sitesAmong(useSetup(), frame.nodes.length).find((site) => site.name === name)?.nodes ?? [];
  const actions = siteActions(frame, ids).map(
    ({ type, commands }): MenuItem => ({
      type: 'act',
      label: words.actions[type],
      disabled: !commands.every(canGive),
      run: () => void giveCommand(session, ...commands),
    }),
  );
  const table: MenuItem = { type: 'act', label: words.whichMayFail, disabled: false, run: showTable };
  return { title: sites.site(name), items: [...actions, { type: 'rule', key: 'table' }, table] };
}

interface SitePopoverProps {
  /** The popover stands beside this element, and gives the focus back to it. */
  readonly origin: SVGElement | HTMLElement;
  readonly onClose: () => void;
}

export function SitePopover({ origin, onClose }: SitePopoverProps): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const { site: words } = useWords(SITE_WORDS);
  useAnchored(root, () => origin, 'right');
  useEffect(() => root.current?.focus({ preventScroll: true }), []);
  useCloseOutside(root, onClose);
  useEscape('menu', () => {
    onClose();
    origin.focus();
  });
  return (
    <div
      ref={root}
      className={`${menu.panel} ${styles.popover}`}
      popover="manual"
      role="dialog"
      tabIndex={-1}
      aria-label={words.whichMayFail}
      onBlur={onClose}
    >
      <strong>{words.whichMayFail}</strong>
      <CurrentSiteTable />
    </div>
  );
}
