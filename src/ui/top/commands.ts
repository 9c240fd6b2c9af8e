/** Everything that the palette can do: acts with keys, panels, dialogs, looks, each node, each scenario. */

import { useMemo } from 'react';
import { navigate } from '#page/route.ts';
import type { NodeId } from '#raft';
import type { Session } from '#session';
import { type Command as Act, leaderOf } from '#sim';
import type { Catalogue, Language } from '#view/text';
import { MESSAGE_NAMINGS } from '#view/text';
import { setTheme, THEMES } from '../controls/theme.ts';
import { openExampleLogs } from '../given/open-logs.ts';
import { editorWords } from '../given/words.ts';
import { ACTS } from '../keys/acts.ts';
import { useWrittenKey } from '../keys/bindings.ts';
import { KEY_ACTS } from '../keys/default-keys.ts';
import { LANGUAGE_CHOICES, setLanguage } from '../language/language.ts';
import { setMessageNaming } from '../language/message-naming.ts';
import { LAYOUTS, setLayout } from '../layout/layout.ts';
import { nodeActs } from '../network/node-menu.ts';
import { SCREENS } from '../screens/screen-list.ts';
import { useSession, useText } from '../session-context.tsx';
import { listedScenarios } from '../state/library.ts';
import { openDialog } from '../state/page-dialogs.ts';
import { openTab, panelWords, TAB_NAMES } from '../tabs.ts';
import type { Findable } from './search.ts';

export interface Command extends Findable {
  /** Its key; empty: it has none. */
  readonly shows: string;
  readonly run: () => void;
}

/** Of more nodes than this each would fill the list; the selected one has its keys. */
const NODES_LISTED = 9;

const free = (name: string, run: () => void, more = ''): Command => ({ name, more, shows: '', run });

/** As things are when the palette opens. */
export function useCommands(): readonly Command[] {
  const session = useSession();
  const text = useText();
  const keyOf = useWrittenKey();
  return useMemo(
    () => [
      ...KEY_ACTS.filter((act) => act !== 'palette').map((act) => ({
        name: act === 'help' ? `${text.top.help.title}: ${text.palette.acts.help}` : text.palette.acts[act],
        more: '',
        shows: keyOf(act),
        run: () => ACTS[act](session),
      })),
      ...ofThePage(text, session),
      ...ofShare(text),
      ...ofNodes(text, session),
      ...listedScenarios(text).map(({ id, title, more }) => free(text.palette.scenario(title), () => void session.openPreset(id), more)),
    ],
    [session, text, keyOf],
  );
}

function ofThePage(text: Catalogue, session: Session): readonly Command[] {
  const { palette, layout, newCluster, top, screen } = text;
  const { view, language, messageNames } = layout;
  /** In the reader's language; on the page each is called by its own name. */
  const called = new Intl.DisplayNames(text.language, { type: 'language' });
  return [
    ...SCREENS.flatMap(({ name, title, listedAs }) =>
      listedAs === undefined
        ? []
        : free(title[text.language as Language], () => navigate({ screen: name }), listedAs[text.language as Language]),
    ),
    free(top.command.panels, () => openDialog('panels')),
    free(newCluster.open, () => openDialog('cluster'), newCluster.openMeans),
    free(editorWords(text.language).name, () => void openExampleLogs(session, editorWords(text.language))),
    free(screen.top.anotherSeed, () => void session.reseed(crypto.getRandomValues(new Uint32Array(1))[0] as number)),
    ...TAB_NAMES.map((tab) => {
      const { title, about } = panelWords(text, tab);
      return free(palette.panel(title), () => openTab(tab), about);
    }),
    ...LAYOUTS.map((name) => free(palette.layout(view.names[name]), () => setLayout(name), view.means[name])),
    ...THEMES.map((theme) => free(palette.theme(view.themes[theme]), () => setTheme(theme))),
    ...MESSAGE_NAMINGS.map((naming) => free(messageNames.command(messageNames.names[naming]), () => setMessageNaming(naming))),
    ...LANGUAGE_CHOICES.map((choice) =>
      free(top.command.language(language.names[choice]), () => void setLanguage(choice), choice === 'system' ? '' : called.of(choice)),
    ),
  ];
}

function ofShare({ share, exports, top }: Catalogue): readonly Command[] {
  const { picture, tabs, text } = exports;
  const shared = [
    [share.copy, undefined, share.title],
    [share.qr, 'qr', ''],
    [share.embed, 'embed', share.embedText],
    [share.file, undefined, ''],
    [share.open, undefined, ''],
  ] as const;
  const exported = [
    [picture.png, 'picture'],
    [picture.svg, 'picture'],
    [picture.mp4, 'picture'],
    [picture.film, 'picture'],
    [tabs.file, 'file'],
    [tabs.trace, 'trace'],
    [text.mermaid, 'text'],
    [text.frames, 'text'],
  ] as const;
  return [
    ...shared.map(([name, part, more]) => free(top.command.share(name), () => openDialog('share', part), more)),
    ...exported.map(([name, part]) => free(top.command.export(name), () => openDialog('export', part))),
  ];
}

function ofNodes({ network, top, screen }: Catalogue, session: Session): readonly Command[] {
  const { command } = top;
  const frame = session.frame(session.store.getState().cursor);
  const leader = leaderOf(frame);
  const add = free(command.addNode, () => void session.act({ type: 'add-machine' }));
  if (frame.nodes.length > NODES_LISTED) return [add];
  return [
    add,
    ...frame.nodes.flatMap(({ id }) => {
      const role = id === leader?.id ? screen.role.leader : '';
      const acts = nodeActs(session, network.menu, frame, id);
      return [
        ...acts.flatMap((item) =>
          item.type !== 'act' || item.disabled === true ? [] : free(command.node(id, item.label), item.run, role),
        ),
        ...(leader === undefined
          ? []
          : membership(leader.id, id).map(([does, act]) => free(command.node(id, command[does]), () => void session.act(act), role))),
      ];
    }),
  ];
}

function membership(leader: NodeId, nodeId: NodeId) {
  const change = (type: 'ConfChangeAddNode' | 'ConfChangeAddLearnerNode' | 'ConfChangeRemoveNode'): Act => ({
    type: 'conf-change',
    node: leader,
    changes: [{ type, nodeId }],
    transition: 'ConfChangeTransitionAuto',
    v1: false,
  });
  return [
    ['addVoter', change('ConfChangeAddNode')],
    ['addLearner', change('ConfChangeAddLearnerNode')],
    ['removeMember', change('ConfChangeRemoveNode')],
  ] as const;
}
