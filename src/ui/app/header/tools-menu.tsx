/** The Tools menu: the other screens. In a compact header it also holds the header's buttons and the settings. */
import type { ReactNode } from 'react';
import { LAB, navigate } from '#page/route.ts';
import { Icon } from '../../controls/icon.tsx';
import { Menu, MenuItem } from '../../controls/menu.tsx';
import type { FeatureScreen } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { openDialog } from '../../state/page-dialogs.ts';
import { present } from '../../state/presenting.ts';
import { AREA_SCREENS, SCREENS, useIsStudentScreen } from '../screens/screen-list.ts';
import { SettingsItems } from './settings-menu.tsx';

const LISTED = SCREENS.filter(({ name, listedAs, parent }) => listedAs !== undefined && parent === undefined && name !== LAB.screen).sort(
  (a, b) => Number(a.isListedLast === true) - Number(b.isListedLast === true),
);

export function ToolsMenu({ screen, isCompact }: { readonly screen: FeatureScreen; readonly isCompact: boolean }): ReactNode {
  const { layout, language, palette, screen: words } = useText();
  const isStudent = useIsStudentScreen();
  const { tools } = layout.menus;
  const screens = LISTED.filter(({ name }) => (isCompact ? !(isStudent && name === 'teach') : !AREA_SCREENS.includes(name)));
  return (
    <Menu
      title={tools}
      name="tools"
      tone="bare"
      {...(isCompact ? { align: 'end', label: tools, face: <Icon name="menu" size={20} /> } : { face: tools, hasArrow: true })}
    >
      {isCompact && !isStudent && (
        <>
          <MenuItem title={palette.title} onClick={() => openDialog('palette')} />
          <MenuItem title={words.top.present} onClick={present} />
          <MenuItem title={words.top.export} onClick={() => openDialog('export')} />
          <hr />
        </>
      )}
      {screens.map(({ name, title, listedAs }) => (
        <MenuItem key={name} title={title[language]} about={listedAs?.[language]} onClick={() => navigate({ screen: name })} />
      ))}
      {isCompact && (
        <>
          <hr />
          <SettingsItems of={screen} />
        </>
      )}
    </Menu>
  );
}
