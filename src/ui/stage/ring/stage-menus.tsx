/**
 * Shows the bar of actions beside the selection, and opens the menu of a node, a message, a link or a site:
 * by the context menu (mouse, Shift+F10, the menu key), a long press, Enter for a link or a site, or a click for a site.
 * It listens to the stage around it, so that nodes and links need not know of it.
 */

import { useCallback, useEffect, useRef, useState } from 'react';
import { lazy } from '../../controls/loading/lazy.ts';
import { useSession } from '../../session-context.tsx';
import { runState } from '../../state/run-state.ts';
import { onSidePanelChange, sidePanel } from '../../tabs.ts';
import type { MenuPlace } from '../menus/stage-menu.tsx';
import { barTargetOf } from './bar-target.ts';

const ActionBar = lazy(async () => (await import('../menus/stage-menu.tsx')).ActionBar);
const StageMenu = lazy(async () => (await import('../menus/stage-menu.tsx')).StageMenu);

/** How long a finger rests (milliseconds), and how far it may stray (pixels). */
const LONG_PRESS = 500;
const STRAY = 10;

const openMenu = runState<{ readonly place: MenuPlace | undefined }>({ place: undefined });

export function StageMenus() {
  const anchor = useRef<HTMLSpanElement>(null);
  const session = useSession();
  const place = ownOf(anchor.current, openMenu.useValue().place);
  const [bar, setBar] = useState<ReturnType<typeof barTargetOf>>();
  useEffect(
    () =>
      session.store.subscribe(({ selection, cursor, playing, acts, view }, before) => {
        const staysInPlace = playing && selection?.type !== 'message';
        if (selection !== before.selection) setBar(ownOf(anchor.current, barTargetOf(session)));
        else if (acts !== before.acts || view !== before.view || (cursor !== before.cursor && !staysInPlace)) setBar(undefined);
      }),
    [session],
  );
  useEffect(() => onSidePanelChange(({ request }, before) => request !== before.request && setBar(undefined)), []);
  const closeBar = (): void => {
    setBar(undefined);
    // The selection stays only for the inspector.
    if (!sidePanel().isOpened) session.select(null);
  };
  const open = useCallback(
    (place: MenuPlace): void => {
      if (place.on.type === 'message') session.select(place.on);
      setBar(undefined);
      openMenu.set(session, { place });
    },
    [session],
  );
  useEffect(() => {
    const stage = anchor.current?.parentElement;
    if (stage === null || stage === undefined) return;
    const stop = listen(stage, open);
    return () => {
      stop();
      openMenu.set(session, { place: undefined });
    };
  }, [session, open]);
  return (
    <span ref={anchor}>
      {bar !== undefined && <ActionBar key={JSON.stringify(bar.on)} {...bar} onMore={open} onClose={closeBar} />}
      {place !== undefined && (
        <StageMenu
          key={`${place.x} ${place.y} ${place.on.type}`}
          place={place}
          onOpen={open}
          onClose={() => openMenu.set(session, { place: undefined })}
        />
      )}
    </span>
  );
}

/** The ring and the space-time diagram can both be on the screen, and each shows only the actions of its own objects. */
function ownOf<Target extends { readonly origin: Element }>(anchor: Element | null, target: Target | undefined): Target | undefined {
  const stage = anchor?.parentElement;
  return target !== undefined && stage?.contains(target.origin) ? target : undefined;
}

/** Gives how to stop. */
function listen(stage: HTMLElement, open: (place: MenuPlace) => void): () => void {
  const stop = new AbortController();
  const on = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) =>
    stage.addEventListener(type, listener, { signal: stop.signal });
  const openAt = (event: Event, x: number, y: number, only?: readonly MenuPlace['on']['type'][]) => {
    const place = placeOf(event.target, x, y);
    if (place === undefined || (only !== undefined && !only.includes(place.on.type))) return false;
    event.preventDefault();
    open(place);
    return true;
  };
  on('contextmenu', (event) => void openAt(event, event.clientX, event.clientY));

  on('click', (event) => void openAt(event, event.clientX, event.clientY, ['site']));
  on('keydown', (event) => {
    const menuKey = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
    if (!menuKey && event.key !== 'Enter' && event.key !== ' ') return;
    const box = event.target instanceof Element ? event.target.getBoundingClientRect() : undefined;
    if (box === undefined) return;
    const opened = openAt(
      event,
      box.x + box.width / 2,
      box.y + box.height / 2,
      menuKey ? undefined : event.key === ' ' ? ['site'] : ['link', 'site'],
    );
    if (opened) event.stopPropagation();
  });
  onLongPress(on, openAt);
  return () => stop.abort();
}

type On = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) => void;

function onLongPress(on: On, openAt: (event: Event, x: number, y: number) => boolean): void {
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let from = { x: 0, y: 0 };
  let opened = false;
  const cancel = () => clearTimeout(waiting);
  on('pointerdown', (event) => {
    cancel();
    opened = false;
    if (event.pointerType !== 'touch' || !event.isPrimary) return;
    from = { x: event.clientX, y: event.clientY };
    waiting = setTimeout(() => {
      opened = openAt(event, from.x, from.y);
    }, LONG_PRESS);
  });
  on('pointermove', (event) => {
    if (Math.abs(event.clientX - from.x) + Math.abs(event.clientY - from.y) > STRAY) cancel();
  });
  on('pointerup', cancel);
  on('pointercancel', cancel);
  // The finger that opened a menu does not select too when it is lifted.
  on('touchend', (event) => {
    if (opened) event.preventDefault();
  });
}

function placeOf(target: EventTarget | null, x: number, y: number): MenuPlace | undefined {
  if (!(target instanceof Element)) return undefined;
  const origin = target.closest<SVGElement>('[data-node], [data-link], [data-message], [data-site]');
  const { node, link, message, site } = origin?.dataset ?? {};
  if (origin === null) return undefined;
  if (site !== undefined) return { on: { type: 'site', name: site }, x, y, origin };
  if (node !== undefined) return { on: { type: 'node', node: Number(node) }, x, y, origin };
  if (message !== undefined) return { on: { type: 'message', message: Number(message) }, x, y, origin };
  const [a, b] = (link ?? '').split('-').map(Number);
  return a === undefined || b === undefined ? undefined : { on: { type: 'link', from: a, to: b }, x, y, origin };
}
