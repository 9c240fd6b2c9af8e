/** The page's dialogs, and the drop zone for files. */

import { type ComponentType, useEffect, useState } from 'react';
import type { DialogProps } from '../feature.ts';
import { features } from '../installed-features.ts';
import { lazy } from '../loading/lazy.ts';
import { Palette } from '../palette/palette.tsx';
import { keepDrops } from '../share/early-drop.ts';
import { closeDialog, type PageDialog, usePageDialog } from '../state/page-dialogs.ts';

const dialog = (load: () => Promise<ComponentType<DialogProps>>) => lazy(load, 'page');

const DIALOGS = {
  help: dialog(async () => (await import('../top/help-dialog.tsx')).HelpDialog),
  palette: Palette,
  goto: dialog(async () => (await import('../goto/goto-dialog.tsx')).GotoDialog),
  compare: dialog(async () => (await import('../compare/choice-dialog.tsx')).ChoiceDialog),
  scenarios: dialog(async () => (await import('../top/gallery.tsx')).Gallery),
  cluster: dialog(async () => (await import('../top/new-cluster-dialog.tsx')).NewClusterDialog),
  share: dialog(async () => (await import('../share/share-dialog.tsx')).ShareDialog),
} satisfies Record<Exclude<PageDialog, 'export'>, unknown>;

const ALL_DIALOGS: Partial<Record<string, ComponentType<DialogProps>>> = {
  ...DIALOGS,
  ...Object.fromEntries(features().all.flatMap((feature) => (feature.dialog ? [[feature.dialog.name, dialog(feature.dialog.load)]] : []))),
};

const DropZone = lazy(async () => (await import('../share/drop-zone.tsx')).DropZone, 'page');

export function Overlays() {
  const { open, part } = usePageDialog();
  const Dialog = open === null ? null : (ALL_DIALOGS[open] ?? null);
  return (
    <>
      {Dialog !== null && <Dialog part={part} onClose={() => closeDialog(open)} />}
      <Drops />
    </>
  );
}

/** What reads files is fetched when the first is dragged over the page. */
function Drops() {
  const [dropping, setDropping] = useState(false);
  useEffect(() => {
    const drag = () => {
      keepDrops();
      setDropping(true);
    };
    addEventListener('dragenter', drag, { once: true });
    return () => removeEventListener('dragenter', drag);
  }, []);
  return dropping && <DropZone />;
}
