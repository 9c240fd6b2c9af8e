import type { FrameNumber } from '#sim';
import { NumberInput } from '#ui/controls/number-input.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Field, Row } from '#ui/kit/pages.ts';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';

interface RangeProps {
  readonly from: FrameNumber;
  readonly to: FrameNumber;
  readonly head: FrameNumber;
  /** The most steps that the range may have. */
  readonly longest?: number;
  readonly onFrom: (frame: FrameNumber) => void;
  readonly onTo: (frame: FrameNumber) => void;
}

/** The surrounding `data-number-form` is blocked while a step is wrong. */
export function RangeFields({ from, to, head, longest = head + 1, onFrom, onTo }: RangeProps) {
  const { range } = useWords(EXPORT_WORDS).exports;
  const withinReach = { least: Math.max(0, from - longest + 1), most: Math.min(head, from + longest - 1) };
  return (
    <Row data-number-alerts>
      <Field label={range.from} className={styles.step}>
        <NumberInput name={range.from} range={{ most: head }} value={from} onChange={onFrom} />
      </Field>
      <Field label={range.to} className={styles.step}>
        <NumberInput name={range.to} range={withinReach} value={to} onChange={onTo} />
      </Field>
    </Row>
  );
}
