/** The settings of the page, and the ways to Help and to the manual. */

import type { ReactNode } from 'react';
import { MESSAGE_NAMINGS } from '#view/text';
import { useWrittenKey } from '../../actions/keys/bindings.ts';
import { Icon } from '../../controls/icon.tsx';
import { Menu, MenuItem } from '../../controls/menu.tsx';
import { Segmented } from '../../controls/segmented.tsx';
import { setTheme, THEMES, useTheme } from '../../controls/theme.ts';
import type { FeatureScreen } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { LANGUAGE_CHOICES, setLanguage, useLanguageChoice } from '../../state/language/language.ts';
import { setMessageNaming, useMessageNaming } from '../../state/language/message-naming.ts';
import { toggleMoreDetail, useMoreDetail } from '../../state/layout.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { openDialog } from '../../state/page-dialogs.ts';
import { manualPageOf } from '../screens/screen-list.ts';
import { Seed } from './seed.tsx';
import styles from './settings-menu.module.css';

export function SettingsMenu({ of }: { readonly of: FeatureScreen }): ReactNode {
  const { layout } = useText();
  return (
    <Menu
      title={layout.menus.settings}
      label={layout.menus.settings}
      name="settings"
      align="end"
      tone="bare"
      face={<Icon name="more" size={20} />}
    >
      <SettingsItems of={of} />
    </Menu>
  );
}

export function SettingsItems({ of }: { readonly of: FeatureScreen }): ReactNode {
  const hasRun = of.showsRun;
  const { layout, screen, language } = useText();
  const keyOf = useWrittenKey();
  return (
    <>
      <MenuItem title={screen.top.help} shortcut={keyOf('help')} onClick={() => openDialog('help')} />
      <MenuItem
        title={layout.menus.manual}
        onClick={() => window.open(`manual/${manualPageOf(of, language)}.html`, '_blank', 'noopener')}
      />
      <hr />
      <div className={styles.view}>
        {hasRun && <MoreDetail />}
        <Choices />
        {hasRun && <Seed />}
      </div>
    </>
  );
}

/** A lesson always has the default layout. */
function MoreDetail(): ReactNode {
  const { side } = useText().layout;
  const isOn = useMoreDetail();
  if (useLesson().open !== null) return null;
  return (
    <label className={styles.check}>
      <input type="checkbox" checked={isOn} onChange={toggleMoreDetail} />
      {side.moreDetail}
    </label>
  );
}

function Choices(): ReactNode {
  const { view, messageNames, language } = useText().layout;
  return (
    <>
      <p aria-hidden="true">{view.theme}</p>
      <Segmented
        label={view.theme}
        data-wraps=""
        segments={THEMES.map((value) => ({ value, content: view.themes[value] }))}
        chosen={useTheme()}
        onChoose={setTheme}
      />
      <p aria-hidden="true">{messageNames.title}</p>
      <Segmented
        label={messageNames.title}
        data-wraps=""
        segments={MESSAGE_NAMINGS.map((value) => ({ value, content: messageNames.names[value] }))}
        chosen={useMessageNaming()}
        onChoose={setMessageNaming}
      />
      <p aria-hidden="true">{language.title}</p>
      <Segmented
        label={language.title}
        data-wraps=""
        segments={LANGUAGE_CHOICES.map((value) => ({
          value,
          content: language.names[value],
          lang: value === 'system' ? undefined : value,
        }))}
        chosen={useLanguageChoice()}
        onChoose={setLanguage}
      />
    </>
  );
}
