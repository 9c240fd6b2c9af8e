/**
 * A button that opens a small panel under it. Escape, a click elsewhere, or leaving it with the keyboard closes it.
 * Safari gives the focus of a clicked button to the nearest element with a `tabindex`. Both the button and the panel have one,
 * so that such a click does not count as leaving.
 */

import {
  type ComponentProps,
  createContext,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { useAnchored } from './anchored.ts';
import { Button } from './button.tsx';
import { useEscape } from './escape-stack.ts';
import { Icon } from './icon.tsx';
import styles from './menu.module.css';
import { PartBoundary } from './notices/failure.tsx';

interface MenuProps {
  /** Accessible name of the button, when its face does not say it all. */
  readonly label?: string;
  readonly face: ReactNode;
  /** `bare` has no border; `good` and `violation` show a verdict. */
  readonly tone?: 'bare' | 'good' | 'violation';
  readonly align?: 'start' | 'end';
  /** The panel's name for screen readers. */
  readonly title: string;
  /** The panel opens above the button. */
  readonly opensUp?: boolean;
  /** Shows an arrow after the face. */
  readonly hasArrow?: boolean;
  /** Names the menu in any language, for tests. */
  readonly name?: string;
  readonly children: ReactNode;
}

const CloseContext = createContext<() => void>(() => {});

/** Returns a function that closes the surrounding menu, and gives the focus back to its button. */
export function useCloseMenu(): () => void {
  return useContext(CloseContext);
}

export function Menu({
  label,
  face,
  tone,
  align = 'start',
  title,
  opensUp = false,
  hasArrow = false,
  name,
  children,
}: MenuProps): ReactNode {
  const [open, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    setOpen(false);
    button.current?.focus();
  };
  useEscape('menu', close, () => open);
  useEffect(() => {
    if (!open) return;
    const leave = (event: Event) => {
      if (event.target instanceof Node && root.current?.contains(event.target) === false) setOpen(false);
    };
    document.addEventListener('pointerdown', leave);
    document.addEventListener('focusin', leave);
    return () => {
      document.removeEventListener('pointerdown', leave);
      document.removeEventListener('focusin', leave);
    };
  }, [open]);
  return (
    <div ref={root} className={styles.menu}>
      <Button
        ref={button}
        kind={tone === undefined ? 'quiet' : 'plain'}
        className={styles.face}
        label={label}
        aria-haspopup="dialog"
        aria-expanded={open}
        data-tone={tone}
        data-menu={name}
        tabIndex={0}
        onClick={() => setOpen(!open)}
      >
        {face}
        {hasArrow && <Icon name="down" size={14} />}
      </Button>
      {open && (
        <Panel title={title} anchor={button} placement={`${opensUp ? 'top' : 'bottom'}-${align}`}>
          <CloseContext value={close}>
            <PartBoundary>{children}</PartBoundary>
          </CloseContext>
        </Panel>
      )}
    </div>
  );
}

interface PanelProps {
  readonly title: string;
  readonly anchor: RefObject<HTMLElement | null>;
  readonly placement: `${'top' | 'bottom'}-${'start' | 'end'}`;
  readonly children: ReactNode;
}

function Panel({ title, anchor, placement, children }: PanelProps): ReactNode {
  const panel = useRef<HTMLDivElement>(null);
  useAnchored(panel, () => anchor.current, placement);
  useEffect(() => (panel.current === null ? undefined : focusFirstItem(panel.current, anchor.current)), [anchor]);
  return (
    <div ref={panel} className={styles.panel} role="dialog" aria-label={title} popover="manual" tabIndex={-1} onKeyDown={moveFocus}>
      {children}
    </div>
  );
}

/** Items that are still being loaded take the focus from the menu's button when they arrive. Returns a function that stops waiting. */
function focusFirstItem(panel: HTMLElement, button: HTMLElement | null): () => void {
  const focus = (): void => panel.querySelector<HTMLElement>('[data-first], button:enabled, input')?.focus({ preventScroll: true });
  const observer = new MutationObserver(() => {
    if (document.activeElement === button) focus();
    observer.disconnect();
  });
  focus();
  if (!panel.contains(document.activeElement)) observer.observe(panel, { childList: true });
  return () => observer.disconnect();
}

/** The up and down arrows move between the buttons of a menu. Other fields need these keys themselves. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if ((event.key !== 'ArrowDown' && event.key !== 'ArrowUp') || !(event.target instanceof HTMLButtonElement)) return;
  event.preventDefault();
  const enabled = [...event.currentTarget.querySelectorAll<HTMLButtonElement>('button:enabled')];
  // Some items are shown only on a phone, and a hidden button cannot take the focus.
  const buttons = enabled.filter((button) => button.getClientRects().length > 0);
  buttons.at((buttons.indexOf(event.target) + (event.key === 'ArrowDown' ? 1 : -1)) % buttons.length)?.focus();
}

interface MenuItemProps extends Omit<ComponentProps<'button'>, 'onClick' | 'children'> {
  readonly title: string;
  /** A second line. */
  readonly about?: string | undefined;
  readonly icon?: ReactNode;
  /** The key that does the same. */
  readonly shortcut?: string;
  readonly onClick: () => void;
}

/** A row of a menu. Choosing it closes the menu. */
export function MenuItem({ title, about = '', icon, shortcut = '', onClick, ...rest }: MenuItemProps): ReactNode {
  const close = useCloseMenu();
  const id = useId();
  return (
    <button
      type="button"
      className={styles.item}
      aria-labelledby={id}
      aria-describedby={about === '' ? undefined : `${id}-about`}
      onClick={() => {
        close();
        onClick();
      }}
      {...rest}
    >
      {icon}
      <span>
        <span id={id}>{title}</span>
        {about !== '' && <small id={`${id}-about`}>{about}</small>}
      </span>
      {shortcut !== '' && <kbd>{shortcut}</kbd>}
    </button>
  );
}
