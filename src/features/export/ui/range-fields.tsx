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

function Step({ label, value, head, onChange }: StepProps) {
  return (
    <Field label={label} className={styles.step}>
      <input
        type="number"
        inputMode="numeric"
        min={0}
        max={head}
        value={value}
        onChange={({ target }) => onChange(Math.max(0, Math.min(head, Math.floor(target.valueAsNumber) || 0)))}
      />
    </Field>
  );
}
