/** A part of the page could not be fetched: said where it would stand. It is tried again by itself, and by this button. */
import { type ReactNode, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { reloadPage } from '#page/address.ts';
import { stuckParts } from '#session';
import { CHINESE, currentCatalogue, useIsWaitingForChinese } from '../../state/language/language.ts';
import { Button } from '../button.tsx';
import styles from './not-loaded.module.css';
import { createPresence } from './presence.ts';

interface NotLoadedProps {
  /** In the place of the part, or above the page. */
  readonly at: 'place' | 'page';
  readonly onAgain: () => void;
}

export const NOT_LOADED_MESSAGE = createPresence();

export function useNeedsReload(): boolean {
  return useStore(stuckParts, ({ parts }) => parts.length > 0);
}

export function NotLoaded({ at, onAgain }: NotLoadedProps): ReactNode {
  const { notLoaded } = currentCatalogue().screen;
  const needsReload = useNeedsReload();
  NOT_LOADED_MESSAGE.useRegister();
  return (
    <div className={styles.said} data-at={at} role="alert">
      <p>{needsReload ? notLoaded.needsReload : notLoaded.text}</p>
      {needsReload && <ReloadButton />}
      <Button onClick={onAgain}>{notLoaded.again}</Button>
    </div>
  );
}

export function ReloadButton(): ReactNode {
  return <Button onClick={reloadPage}>{currentCatalogue().screen.failed.reload}</Button>;
}

/** The language that was chosen cannot be had yet: the page goes on in the one that it has. */
export function LanguageMissing() {
  const state = useSyncExternalStore(CHINESE.subscribe, CHINESE.state);
  const isWanted = useIsWaitingForChinese();
  return isWanted && state === 'missing' ? <NotLoaded at="page" onAgain={CHINESE.again} /> : null;
}
