/** The Tools menu: the other screens and kinds of cluster, and the tools that open in place of the inspector. On a phone it also holds the settings. */
import type { ReactNode } from 'react';
import { LAB, navigate } from '#page/route.ts';
import { Icon } from '../controls/icon.tsx';
import { Menu, MenuItem } from '../controls/menu.tsx';
import type { FeatureScreen } from '../feature.ts';
import { features } from '../installed-features.ts';
import { LAB_SCREEN, SCREENS, useIsStudentScreen } from '../screens/screen-list.ts';

import { useFirstPageText, useSession, useSetup, useTextIfLoaded } from '../session-context.tsx';
import { useCanGive } from '../state/allowed-commands.ts';
import { useIsNarrow } from '../state/layout.ts';
import { present } from '../state/presenting.ts';
import { featureOf, openTab, panelWords, TOOL_NAMES, tabTitle } from '../tabs.ts';
import { SettingsItems } from './settings-menu.tsx';
import styles from './top-bar.module.css';

/** The screens that have a button of their own in a wide header. */
const IN_HEADER = ['learn', 'teach'];

/** The other tools open from their view, or are part of Client. */
const LISTED_TOOLS = TOOL_NAMES.filter((name) => !featureOf(name)?.view && !featureOf(name)?.isInClient);

const ADD_NODE = { type: 'add-machine' } as const;

export function ToolsMenu({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const text = useFirstPageText();
  const isNarrow = useIsNarrow();
  const { tools } = text.layout.menus;
  return (
    <Menu
      title={tools}
      name="tools"
      tone="bare"
      align={screen === LAB_SCREEN && !isNarrow ? 'start' : 'end'}
      {...(isNarrow ? { label: tools, face: <Icon name="menu" size={20} /> } : { face: tools, hasArrow: true })}
    >
      <div className={styles.toolColumns}>
        {screen.showsRun && <RunTools />}
        <Destinations hasRun={screen.showsRun} />
      </div>
      {isNarrow && (
        <>
          <hr />
          <SettingsItems of={screen} />
        </>
      )}
    </Menu>
  );
}

function Destinations({ hasRun }: { readonly hasRun: boolean }): ReactNode {
  const text = useFirstPageText();
  const language = text.language;
  const session = useSession();
  const isNarrow = useIsNarrow();
  const isStudent = useIsStudentScreen();
  const screens = SCREENS.filter(({ name }) => !(isStudent && name === 'teach')).filter(
    ({ name, listedAs, parent }) =>
      listedAs !== undefined && parent === undefined && name !== LAB.screen && (isNarrow || !IN_HEADER.includes(name)),
  );
  const openPreset = (preset: string): void => {
    navigate(LAB);
    void session.openPreset(preset);
  };
  return (
    <div>
      <h2>{text.layout.menus.screens}</h2>
      {isNarrow && hasRun && !isStudent && <MenuItem title={text.screen.top.present} onClick={present} />}
      {screens.map(({ name, title, listedAs }) => (
        <MenuItem key={name} title={title[language]} about={listedAs?.[language]} onClick={() => navigate({ screen: name })} />
      ))}
      <h2>{text.layout.menus.clusters}</h2>
      {features().all.map(
        ({ id, entry: { title, about, preset } = {} }) =>
          title && preset && <MenuItem key={id} title={title[language]} about={about?.[language]} onClick={() => openPreset(preset)} />,
      )}
    </div>
  );
}

function RunTools(): ReactNode {
  const fullText = useTextIfLoaded();
  const text = useFirstPageText();
  const session = useSession();
  const { algorithm, code } = useSetup();
  const hasRules = algorithm === undefined || (algorithm === 'paper' && code === undefined);
  const canGive = useCanGive();
  // The new node's inspector offers to make it a member.
  const addNode = async (): Promise<void> => {
    await session.act(ADD_NODE);
    session.select({ type: 'node', node: session.frame(session.store.getState().cursor).nodes.length });
    openTab('details');
  };
  return (
    <div>
      <h2>{text.layout.menus.thisRun}</h2>
      {LISTED_TOOLS.filter((name) => name !== 'rules' || hasRules).map((name) => (
        <MenuItem
          key={name}
          title={tabTitle(text, name)}
          about={fullText && panelWords(fullText, name).about}
          data-tool={name}
          onClick={() => openTab(name)}
        />
      ))}
      {fullText && canGive(ADD_NODE) && (
        <MenuItem title={fullText.members.addMachine} about={fullText.members.addAbout} onClick={() => void addNode()} />
      )}
    </div>
  );
}
