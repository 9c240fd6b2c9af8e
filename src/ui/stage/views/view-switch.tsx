/** The control that switches the main view of the stage. */
import type { ReactNode } from 'react';
import { isFigureView, isNodeView, type ViewName } from '#scenario';
import { switchView } from '../../actions/switch-view.ts';
import { Segmented } from '../../controls/segmented.tsx';
import { scriptedView, supportsNodeViews, useView } from '../../current-view.ts';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { nodeToLookInto } from '../../state/steps/inside.ts';
import { useIsEditingLogs } from '../log/editing.ts';
import { availableViews, mainView } from './view-list.ts';

/** With `isList`, the switch takes only the room of a drop-down list. */
export function ViewSwitch({ isList = false }: { readonly isList?: boolean }): ReactNode {
  const session = useSession();
  const text = useText();
  const shown = useView().name;
  // The editor of given logs is none of the listed views.
  const current = useIsEditingLogs() && shown === 'logs' ? shown : mainView(shown).name;
  const scripted = useSessionState(() => scriptedView(session).name);
  const hasNodeViews = useSessionState(() => supportsNodeViews(session));
  // A figure opens from a scene or a link.
  const isOffered = (name: ViewName): boolean => (isNodeView(name) ? hasNodeViews : !isFigureView(name));
  const views = availableViews(useSetup()).filter(({ name }) => isOffered(name) || name === current || name === scripted);
  const choose = (name: ViewName): void => {
    if (name === current) return;
    if (name === 'disk' && name === scripted) session.chooseView(null);
    else switchView(session, name, nodeToLookInto);
  };
  if (isList)
    return (
      <select
        aria-label={text.views.label}
        value={mainView(shown).name}
        data-paper="no"
        onChange={({ target }) => choose(target.value as ViewName)}
      >
        {views.map(({ name, title }) => (
          <option key={name} value={name}>
            {title(text)}
          </option>
        ))}
      </select>
    );
  return (
    <Segmented
      label={text.views.label}
      data-paper="no"
      segments={views.map(({ name, title }) => ({
        value: name,
        content: title(text),
        title: text.views.hint(title(text)),
        'aria-label': text.views.named(title(text)),
        'data-view-name': name,
      }))}
      chosen={current}
      onChoose={choose}
    />
  );
}
