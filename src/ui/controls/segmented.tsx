/** The segmented control: a row of buttons, one of which is chosen. */
import type { ComponentProps, KeyboardEvent, ReactNode } from 'react';
import { isFocusedByClick } from './focused-control.ts';
import styles from './segmented.module.css';

interface Segment<Value> extends Omit<ComponentProps<'button'>, 'value' | 'children' | 'content'> {
  readonly value: Value;
  readonly content: ReactNode;
}

interface SegmentedProps<Value> extends Omit<ComponentProps<'div'>, 'onChange'> {
  /** The accessible name of the group. */
  readonly label: string;
  readonly segments: readonly Segment<Value>[];
  readonly chosen: Value;
  /** Also called for the segment that is already chosen. */
  readonly onChoose: (value: Value) => void;
  /** The id of the element that the choice fills. With it, the segments are tabs. */
  readonly panel?: string;
}

export function Segmented<Value extends string>(props: SegmentedProps<Value>): ReactNode {
  const { label, segments, chosen, onChoose, panel, className = '', ...rest } = props;
  const group = panel === undefined ? { role: 'group' } : { role: 'tablist', onKeyDown: moveToTab };
  const stateOf = (isChosen: boolean) =>
    panel === undefined
      ? { 'aria-pressed': isChosen }
      : { role: 'tab', 'aria-selected': isChosen, 'aria-controls': panel, tabIndex: isChosen ? 0 : -1 };
  return (
    <div className={`${styles.segmented} ${className}`} {...group} {...{ 'aria-label': label }} {...rest}>
      {segments.map(({ value, content, ...button }) => (
        <button key={value} type="button" {...stateOf(value === chosen)} {...button} onClick={() => onChoose(value)}>
          {content}
        </button>
      ))}
    </div>
  );
}

function moveToTab(event: KeyboardEvent<HTMLElement>): void {
  const tab = event.target as HTMLElement;
  // After a click, the arrow keys keep stepping through the run.
  if ((event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') || isFocusedByClick(tab)) return;
  event.preventDefault();
  const tabs = [...event.currentTarget.querySelectorAll('button')];
  const next = tabs.at((tabs.indexOf(tab as HTMLButtonElement) + (event.key === 'ArrowRight' ? 1 : -1)) % tabs.length);
  next?.click();
  next?.focus();
}
