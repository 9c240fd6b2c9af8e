/** How the screen looks: its layout, which parts of it show, and its colours. */

import { useShallow } from 'zustand/react/shallow';
import { Button } from '../controls/button.tsx';
import type { IconName } from '../controls/icon.tsx';
import { Icon } from '../controls/icon.tsx';
import { Menu } from '../controls/menu.tsx';
import { setTheme, THEMES, useTheme } from '../controls/theme.ts';
import { useWrittenKey } from '../keys/bindings.ts';
import { isOpen, LAYOUTS, partsOf, setLayout, togglePart, useLayout } from '../layout/layout.ts';
import { useFirstPageText } from '../session-context.tsx';
import { openDialog } from '../state/page-dialogs.ts';
import { LanguageChoice } from './language-choice.tsx';
import { MessageNamesChoice } from './message-names-choice.tsx';
import { Seed } from './seed.tsx';
import styles from './view-menu.module.css';

export function ViewMenu({ hasRun }: { readonly hasRun: boolean }) {
  const { layout, screen } = useFirstPageText();
  const { view } = layout;
  const name = useLayout((state) => state.name);
  const narrow = useLayout((state) => state.shape === 'narrow');
  return (
    <Menu
      title={view.title}
      label={narrow ? view.title : view.face(view.names[name])}
      align="end"
      tone="bare"
      face={
        <>
          <Icon name={narrow ? 'look' : name} size={20} />
          {!narrow && view.title}
        </>
      }
    >
      {(close) => (
        <div className={styles.view}>
          {hasRun && (
            <Button
              onClick={() => {
                close();
                openDialog('panels');
              }}
            >
              <Icon name="panels" />
              {layout.docks.all}
            </Button>
          )}
          {narrow && (
            <Button
              onClick={() => {
                close();
                openDialog('help');
              }}
            >
              <Icon name="help" />
              {screen.top.help}
            </Button>
          )}
          {hasRun && !narrow && <Layouts />}
          {hasRun && !narrow && <Parts />}
          <Themes />
          <MessageNamesChoice />
          <LanguageChoice />
          {(narrow || name === 'learn') && <Seed />}
        </div>
      )}
    </Menu>
  );
}

function Layouts() {
  const { view } = useFirstPageText().layout;
  const keyOf = useWrittenKey();
  const now = useLayout((state) => state.name);
  return (
    <fieldset className={styles.group}>
      <legend>
        {view.layout} <kbd>{keyOf('layouts')}</kbd>
      </legend>
      {LAYOUTS.map((name) => (
        <button
          key={name}
          type="button"
          className={styles.layout}
          aria-pressed={name === now}
          data-first={name === now ? '' : undefined}
          onClick={() => setLayout(name)}
        >
          <Icon name={name} size={24} />
          <strong>{view.names[name]}</strong>
          <span>{view.means[name]}</span>
        </button>
      ))}
    </fieldset>
  );
}

function Parts() {
  const { view, parts } = useFirstPageText().layout;
  const keyOf = useWrittenKey();
  const rows = useLayout(useShallow((state) => partsOf(state).map((part) => `${part} ${isOpen(state, part)}` as const)));
  return (
    <fieldset className={styles.group}>
      <legend>{view.parts}</legend>
      {rows.map((row) => {
        const [part, open] = row.split(' ') as [keyof typeof parts, string];
        return (
          <label key={part} className={styles.part}>
            <input type="checkbox" checked={open === 'true'} onChange={() => togglePart(part)} />
            {parts[part]}
            <kbd>{keyOf(part)}</kbd>
          </label>
        );
      })}
    </fieldset>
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
