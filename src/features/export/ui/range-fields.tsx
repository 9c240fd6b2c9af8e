import { useState } from 'react';
import type { FrameNumber } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { Field, Row } from '#ui/kit/pages.ts';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';

interface RangeProps {
  readonly from: FrameNumber;
  readonly to: FrameNumber;
  readonly head: FrameNumber;
  readonly onFrom: (frame: FrameNumber) => void;
  readonly onTo: (frame: FrameNumber) => void;
}

export function RangeFields({ from, to, head, onFrom, onTo }: RangeProps) {
  const { range } = useWords(EXPORT_WORDS).exports;
  return (
    <Row>
      <Step label={range.from} value={from} head={head} onChange={onFrom} />
      <Step label={range.to} value={to} head={head} onChange={onTo} />
    </Row>
  );
}

interface StepProps {
  readonly label: string;
  readonly value: FrameNumber;
  readonly head: FrameNumber;
  readonly onChange: (frame: FrameNumber) => void;
}

/** The field may be empty while the user types, and shows its step again when it loses the focus. */
function Step({ label, value, head, onChange }: StepProps) {
  const [isEmpty, setEmpty] = useState(false);
  const change = (typed: number): void => {
    setEmpty(Number.isNaN(typed));
    if (!Number.isNaN(typed)) onChange(Math.max(0, Math.min(head, Math.floor(typed))));
  };
  return (
    <Field label={label} className={styles.step}>
      <input
        type="number"
        inputMode="numeric"
        min={0}
        max={head}
        value={isEmpty ? '' : `${value}`}
        onChange={({ target }) => change(target.valueAsNumber)}
        onBlur={() => setEmpty(false)}
      />
    </Field>
  );
}
