/** The settings of the page, and the ways to Help and to the command palette. */
import type { ReactNode } from 'react';
import { Icon, type IconName } from '../controls/icon.tsx';
import { Menu, MenuItem } from '../controls/menu.tsx';
import { setTheme, THEMES, useTheme } from '../controls/theme.ts';
import { useWrittenKey } from '../keys/bindings.ts';
import { useFirstPageText } from '../session-context.tsx';
import { openDialog } from '../state/page-dialogs.ts';
import { LanguageChoice } from './language-choice.tsx';
import { MessageNamesChoice } from './message-names-choice.tsx';
import { Seed } from './seed.tsx';
import styles from './settings-menu.module.css';

export function SettingsMenu({ hasRun }: { readonly hasRun: boolean }): ReactNode {
  const { layout, screen, palette } = useFirstPageText();
  const keyOf = useWrittenKey();
  return (
    <Menu
      title={layout.menus.settings}
      label={layout.menus.settings}
      name="settings"
      align="end"
      tone="bare"
      face={<Icon name="more" size={20} />}
    >
      <MenuItem title={screen.top.help} shortcut={keyOf('help')} onClick={() => openDialog('help')} />
      {hasRun && <MenuItem title={palette.title} shortcut={keyOf('palette')} onClick={() => openDialog('palette')} />}
      <hr />
      <div className={styles.view}>
        <Themes />
        <MessageNamesChoice />
        <LanguageChoice />
        {hasRun && <Seed />}
      </div>
    </Menu>
  );
}

const THEME_ICONS = { system: 'system', light: 'sun', dark: 'moon', contrast: 'contrast' } as const satisfies Record<string, IconName>;

function Themes() {
  const { view } = useFirstPageText().layout;
  const now = useTheme();
  return (
    <fieldset className={styles.group}>
      <legend>{view.theme}</legend>
      <div className={styles.themes}>
        {THEMES.map((theme) => (
          <button key={theme} type="button" className={styles.theme} aria-pressed={theme === now} onClick={() => setTheme(theme)}>
            <Icon name={THEME_ICONS[theme]} size={20} />
            {view.themes[theme]}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
