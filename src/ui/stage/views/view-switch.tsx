/** The control that switches the main view of the stage. */
import { isFigureView, isNodeView } from '#scenario';
import { switchView } from '../../actions/switch-view.ts';
import { Segmented } from '../../controls/segmented.tsx';
import { canShowView, scriptedView, useView } from '../../current-view.ts';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useIsEditingLogs } from '../log/editing.ts';
import { availableViews, mainView } from './view-list.ts';

export function ViewSwitch({ withInside = false }: { readonly withInside?: boolean }) {
  const session = useSession();
  const text = useText();
  const shown = useView().name;
  // The editor of given logs is none of the listed views.
  const current = useIsEditingLogs() && shown === 'logs' ? shown : mainView(shown).name;
  const scripted = useSessionState(() => scriptedView(session).name);
  const hasInside = useSessionState(() => canShowView(session, 'inside')) && withInside;
  // A figure opens from a scene or a link.
  // Inside and Disk open from a node's menu or inspector. A presentation has room for one more button.
  const views = availableViews(useSetup()).filter(
    ({ name }) => !(isNodeView(name) || isFigureView(name)) || name === current || name === scripted || (hasInside && name === 'inside'),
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
      onChoose={(name) => name !== current && (name === 'disk' && name === scripted ? session.chooseView(null) : switchView(session, name))}
    />
  );
}
