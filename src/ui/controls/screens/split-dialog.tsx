/** Large dialogs with their contents at the side. On a phone the contents are a drop-down list above the rest. */

import { type ComponentProps, type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useText } from '../../session-context.tsx';
import { Dialog } from '../dialog.tsx';
import { LongQueryNotice } from '../notices/long-query-notice.tsx';
import { Contents, ContentsGroup, ContentsItem } from './contents.tsx';
import { HeadingLevel, Note } from './section.tsx';
import styles from './split-dialog.module.css';
import { walkCards } from './walk-cards.ts';

interface OutlineGroup<Id extends string> {
  readonly title: string;
  readonly items: readonly { readonly id: Id; readonly title: string }[];
}

interface SplitDialogProps<Id extends string> extends ComponentProps<typeof Dialog> {
  readonly outline: readonly OutlineGroup<Id>[];
  readonly current: Id | undefined;
  readonly onChoose: (id: Id) => void;
  /** Stays in sight below the scrolling pane. */
  readonly footer?: ReactNode;
  readonly pane?: ComponentProps<'div'>;
}

export function SplitDialog<Id extends string>(props: SplitDialogProps<Id>): ReactNode {
  const { outline, current, onChoose, footer, pane, className = '', children, ...dialog } = props;
  const layout = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (current !== undefined) layout.current?.querySelector('nav [aria-current="true"]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <Dialog {...dialog} className={`${styles.dialog} ${className}`}>
      <div ref={layout} className={styles.layout}>
        <Contents className={styles.side}>
          {outline.map(({ title, items }) => (
            <ContentsGroup key={title} title={title}>
              {items.map((item) => (
                <ContentsItem key={item.id} title={item.title} isCurrent={item.id === current} onOpen={() => onChoose(item.id)} />
              ))}
            </ContentsGroup>
          ))}
        </Contents>
        <OutlineSelect outline={outline} current={current} onChoose={onChoose} />
        <div className={styles.pane} {...pane}>
          <HeadingLevel value={3}>{children}</HeadingLevel>
        </div>
        {footer && <div className={styles.footer}>{footer}</div>}
      </div>
    </Dialog>
  );
}

type OutlineSelectProps<Id extends string> = Pick<SplitDialogProps<Id>, 'outline' | 'current' | 'onChoose'>;

function OutlineSelect<Id extends string>({ outline, current, onChoose }: OutlineSelectProps<Id>): ReactNode {
  const label = useText().screen.contents;
  return (
    <select className={styles.select} aria-label={label} value={current ?? ''} onChange={({ target }) => onChoose(target.value as Id)}>
      {current === undefined && <option value="" label={label} />}
      {outline.map(({ title, items }) => (
        <optgroup key={title} label={title}>
          {items.map((item) => (
            <option key={item.id} value={item.id} label={item.title} />
          ))}
        </optgroup>
      ))}
    </select>
  );
}

interface ListDialogProps extends Omit<SplitDialogProps<string>, 'current' | 'onChoose' | 'pane'> {
  /** The attributes of the search field. */
  readonly field: ComponentProps<'input'>;
  readonly query: string;
  readonly onQuery: (query: string) => void;
  /** False while the list cannot be searched yet. The field then keeps what is typed, and an Enter, until it can. */
  readonly isReady?: boolean;
}

/** A query that was typed before the list could be searched. */
interface EarlyQuery {
  readonly text: string;
  readonly isSubmitted: boolean;
}

/** A searchable list of cards. Each item of the outline leads to the child whose `data-group` is its id. */
export function ListDialog({ field, query, onQuery, isReady = true, tools, ...rest }: ListDialogProps): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const [current, setCurrent] = useState(rest.outline[0]?.items[0]?.id);
  const [early, setEarly] = useState<EarlyQuery>();
  const { loading } = useText().palette;
  const isSearching = query.trim() !== '';
  // The unfiltered list would pass for the results of what was typed.
  const isWaiting = early !== undefined && early.text.trim() !== '' && query !== early.text;
  const firstCard = () => list.current?.querySelector<HTMLElement>('li button');
  useLayoutEffect(() => {
    // The dialog has focused its search field. On a phone, that would raise the keyboard over the list.
    if (!matchMedia('(pointer: fine)').matches) input.current?.closest('header')?.querySelector<HTMLElement>(':scope > button')?.focus();
    const pane = list.current;
    // In a low window the whole dialog scrolls, and the search field must stay in sight.
    if (pane && pane.scrollHeight > pane.clientHeight) pane.querySelector('[data-current="true"]')?.scrollIntoView({ block: 'center' });
  }, []);
  const goTo = (id: string): void => {
    setEarly(undefined);
    flushSync(() => onQuery(''));
    const group = list.current?.querySelector(`[data-group="${id}"]`);
    group?.scrollIntoView({ block: 'start' });
    // The drop-down list keeps the focus, because each arrow key in it chooses a group.
    const isSelecting = document.activeElement instanceof HTMLSelectElement;
    if (!isSelecting) group?.querySelector<HTMLElement>('button, input')?.focus({ preventScroll: true });
    setCurrent(id);
  };
  const search = (typed: string): void => {
    if (!isReady) return setEarly({ text: typed, isSubmitted: false });
    setEarly(undefined);
    onQuery(typed);
    list.current?.scrollTo(0, 0);
  };
  useEffect(() => {
    if (!isReady || early === undefined) return;
    // The list must show the results before the first one can be chosen.
    if (query !== early.text) return onQuery(early.text);
    setEarly(undefined);
    if (early.isSubmitted && isSearching) firstCard()?.click();
  });
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && early !== undefined) setEarly({ ...early, isSubmitted: true });
    else if (event.key === 'Enter' && isSearching) firstCard()?.click();
    else if (event.key === 'ArrowDown') firstCard()?.focus();
    else return;
    event.preventDefault();
  };
  return (
    <SplitDialog
      {...rest}
      className={styles.tall}
      current={isSearching || isWaiting ? undefined : current}
      onChoose={goTo}
      pane={{ ref: list, onKeyDown: walkCards, onScroll: ({ currentTarget }) => setCurrent(groupInSight(currentTarget)) }}
      tools={
        <div className={styles.tools}>
          <input
            ref={input}
            autoComplete="off"
            value={early?.text ?? query}
            onChange={({ target }) => search(target.value)}
            onKeyDown={press}
            {...field}
          />
          {tools}
        </div>
      }
    >
      <LongQueryNotice query={query} />
      {isWaiting ? <Note role="status">{loading}</Note> : rest.children}
    </SplitDialog>
  );
}

/** The last groups cannot scroll to the top, so a visible group with the focus takes precedence. */
function groupInSight(list: HTMLElement): string | undefined {
  const { top, bottom, height } = list.getBoundingClientRect();
  const visible = [...list.querySelectorAll<HTMLElement>('[data-group]')].filter((group) => {
    const box = group.getBoundingClientRect();
    return box.bottom > top + height / 8 && box.top < bottom;
  });
  return (visible.find((group) => group.contains(document.activeElement)) ?? visible[0])?.dataset.group;
}
