/** The control that switches the main view of the stage. */
import type { ViewName } from '#scenario';
import type { Session } from '#session';
import { Icon } from '../controls/icon.tsx';
import { Segmented } from '../controls/segmented.tsx';
import { chooseView, currentView, useView } from '../current-view.ts';
import { useFirstPageText, useSession, useSetup } from '../session-context.tsx';
import { lookInside, nodeToLookInto } from '../stage/zoom/inside.ts';
import { availableViews } from './view-list.ts';

export function switchView(session: Session, name: ViewName): void {
  if (name === 'inside') lookInside(session, nodeToLookInto(session));
  else chooseView(session, { name });
}

/** Switches to the view after the current one, and from the last to the first. */
export function switchToNextView(session: Session): void {
  const names = availableViews(session.setup()).map(({ name }) => name);
  switchView(session, names[(names.indexOf(currentView(session).name) + 1) % names.length] ?? 'cluster');
}

export function ViewSwitch({ iconsOnly = false }: { readonly iconsOnly?: boolean }) {
  const session = useSession();
  const text = useFirstPageText();
  const current = useView().name;
  // Inside opens from a node or from Tools. A presentation has neither.
  const views = availableViews(useSetup()).filter(({ name }) => name !== 'inside' || name === current || iconsOnly);
  return (
    <Segmented
      label={text.views.label}
      data-icons={iconsOnly}
      data-paper="no"
      segments={views.map(({ name, title, icon }) => ({
        value: name,
        content: iconsOnly ? <Icon {...icon} size={22} /> : title(text),
        title: text.views.hint(title(text)),
        'aria-label': text.views.named(title(text)),
        'data-view-name': name,
      }))}
      chosen={current}
      onChoose={(name) => name !== current && switchView(session, name)}
    />
  );
}
