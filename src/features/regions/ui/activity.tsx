/** One line under the columns: what the placement driver is doing or waiting for, or else the traffic between the nodes. */
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSetup } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { sentByAll } from '../view/index.ts';
import styles from './regions-view.module.css';
import { useTraffic } from './use-traffic.ts';

/** Operators that are named; the rows mark all of them. */
const NAMED_OPERATORS = 2;

interface ActivityProps {
  readonly frame: Frame;
  /** Every region hibernates. */
  readonly isAsleep: boolean;
}

export function Activity({ frame, isAsleep }: ActivityProps) {
  const { overview } = useWords(REGIONS_WORDS);
  const unsupported = [...new Set(frame.support?.ended.map(([, node]) => node))];
  return (
    <p>
      {frame.placement === undefined ? <Traffic frame={frame} isAsleep={isAsleep} /> : <Scheduling placement={frame.placement} />}{' '}
      {unsupported.length > 0 && <b>{overview.unsupported(unsupported)}</b>}
    </p>
  );
}

function Scheduling({ placement: { operators, refusals, reach, ended } }: { readonly placement: NonNullable<Frame['placement']> }) {
  const { placement: words, overview } = useWords(REGIONS_WORDS);
  // Moving a leader has only one step, which its goal already names.
  const named = operators
    .slice(0, NAMED_OPERATORS)
    .map(
      (operator) =>
        `${words.goal(operator)}${operator.step === undefined || operator.goal.lead !== undefined ? '' : ` (${words.steps[operator.step.name]})`}`,
    );
  const more = operators.length > NAMED_OPERATORS ? ['…'] : [];
  const last = ended.at(-1);
  const idle = last === undefined ? words.idle : overview.lastOrder(words.goal(last.operator), words.outcome[last.outcome]);
  const waiting = refusals.repair === undefined || refusals.repair.type === 'nothing' ? idle : words.refusal(refusals.repair);
  return (
    <>
      <b className={styles.driver} data-active={named.length > 0}>
        {overview.placement(reach === 'on' ? '' : words.reaches[reach])}
      </b>{' '}
      {named.length > 0 ? [...named, ...more].join(' · ') : waiting}
    </>
  );
}

function Traffic({ frame, isAsleep }: ActivityProps) {
  const { regions: words, overview } = useWords(REGIONS_WORDS);
  const { packets, messages } = sentByAll(useTraffic(frame), frame, useSetup().heartbeats);
  // No frames follow once everything is quiet, so the last second would stay the one before hibernation.
  if (isAsleep && frame.support === undefined) return overview.allAsleep;
  return words.packets(packets, messages);
}
