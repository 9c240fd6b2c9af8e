/** The Details menu, which lists the panels. */
import type { ReactNode } from 'react';
import { Menu, MenuItem } from '../../controls/menu.tsx';
import { useSetup, useText } from '../../session-context.tsx';
import { featureOf, openTab, panelWords, type TabName, TOOL_NAMES, tabTitle } from '../../tabs.ts';

const PANES = ['cluster', 'events', 'legend'] as const;

/** The other tools open from the menus Client and Partition, or from their view. */
const TOOLS = TOOL_NAMES.filter((name) => name !== 'client' && name !== 'groups' && !featureOf(name)?.view && !featureOf(name)?.isInClient);

export function DetailsMenu(): ReactNode {
  const { details } = useText().layout.menus;
  return (
    <Menu title={details} name="details" tone="bare" align="end" face={details} hasArrow>
      <Panels />
    </Menu>
  );
}

function Panels(): ReactNode {
  const text = useText();
  const { algorithm, code } = useSetup();
  const hasRules = algorithm === undefined || (algorithm === 'paper' && code === undefined);
  const item = (name: TabName): ReactNode => (
    <MenuItem key={name} title={tabTitle(text, name)} about={panelWords(text, name).about} data-tool={name} onClick={() => openTab(name)} />
  );
  return (
    <>
      {PANES.map(item)}
      <hr />
      {TOOLS.filter((name) => name !== 'rules' || hasRules).map(item)}
    </>
  );
}
