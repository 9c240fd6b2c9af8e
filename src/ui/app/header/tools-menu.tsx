/** The Tools menu: the other screens. On a phone it also holds the header's buttons and the settings. */
import type { ReactNode } from 'react';
import { LAB, navigate } from '#page/route.ts';
import { Icon } from '../../controls/icon.tsx';
import { Menu, MenuItem } from '../../controls/menu.tsx';
import type { FeatureScreen } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { useIsNarrow } from '../../state/layout.ts';
import { openDialog } from '../../state/page-dialogs.ts';
import { present } from '../../state/presenting.ts';
import { SCREENS, useIsStudentScreen } from '../screens/screen-list.ts';
import { SettingsItems } from './settings-menu.tsx';

/** The screens that have a button of their own in a wide header. */
const IN_HEADER = ['learn', 'teach'];

const LISTED = SCREENS.filter(({ name, listedAs, parent }) => listedAs !== undefined && parent === undefined && name !== LAB.screen);

export function ToolsMenu({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { layout, language, palette, screen: words } = useText();
  const isNarrow = useIsNarrow();
  const isStudent = useIsStudentScreen();
  const { tools } = layout.menus;
  const screens = LISTED.filter(({ name }) => (isNarrow ? !(isStudent && name === 'teach') : !IN_HEADER.includes(name)));
  return (
    <Menu
      title={tools}
      name="tools"
      tone="bare"
      {...(isNarrow ? { align: 'end', label: tools, face: <Icon name="menu" size={20} /> } : { face: tools, hasArrow: true })}
    >
      {isNarrow && screen.showsRun && !isStudent && (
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
      {isNarrow && (
        <>
          <hr />
          <SettingsItems of={screen} />
        </>
      )}
    </Menu>
  );
}
