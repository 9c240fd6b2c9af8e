/** What is wrong with a node now, how each of it ends, the way back for a lost member, and how the node last started. */

import { useState } from 'react';
import type { Frame, NodeView } from '#sim';
import { machineFaultsOf } from '#view/faults';
import { replacementOf } from '#view/inspector';
import { failureText, recoverySteps } from '#view/step';
import { CommandButton } from '../../actions/buttons.tsx';
import { Button } from '../../controls/button.tsx';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import styles from './node-faults.module.css';
import { Noticed } from './node-faults-noticed.tsx';

interface StateProps {
  readonly node: NodeView;
  readonly frame: Frame;
}

/** Why the node has stopped itself. */
export function Stopped({ node }: { readonly node: NodeView }) {
  const text = useText();
  const { failure } = node;
  if (failure === undefined) return null;
  return (
    <div className={styles.stopped} role="note">
      <p>{failureText(text, failure)}</p>
      {failure.code === 'log-damaged' && <p className={styles.etcd}>{text.faults.failure.etcd(failure.etcd)}</p>}
    </div>
  );
}

export function InForce({ node, frame }: StateProps) {
  const setup = useSetup();
  const { faults, trouble } = useText();
  const active = machineFaultsOf(node, setup);
  if (active.length === 0) return null;
  return (
    <>
      <ul className={styles.inForce} aria-label={faults.menu.inForce}>
        {active.map(({ state: badge, row }) => {
          const heal = row.repair?.(node.id, setup);
          return (
            <li key={badge} data-badge={badge}>
              <span className={badge === 'beyond-model' ? styles.beyond : styles.badge}>{trouble.word[badge]}</span>
              <span className={styles.hint}>{faults.badge.means[badge]}</span>
              {heal !== undefined && <CommandButton command={heal}>{faults.badge.heal[badge]}</CommandButton>}
            </li>
          );
        })}
      </ul>
      {node.faults.lost && <WayBack node={node} frame={frame} />}
    </>
  );
}

function WayBack({ node, frame }: StateProps) {
  const setup = useSetup();
  const { replace } = useText().faults;
  const next = replacementOf(frame, node.id, setup);
  const says = {
    'wait-for-leader': replace['wait-for-leader'],
    'add-machine': replace['add-machine'],
    'add-member': next.type === 'add-member' ? replace['add-member'](next.fresh) : '',
    'remove-member': replace['remove-member'](node.id),
    done: replace.done(node.id),
  }[next.type];
  return (
    <section className={styles.box} aria-label={replace.title}>
      <p>{replace.why(node.id)}</p>
      <p className={styles.outcome}>{says}</p>
      {next.type === 'add-machine' && <CommandButton command={{ type: 'add-machine' }}>{replace.act['add-machine']}</CommandButton>}
      {next.type === 'add-member' && <CommandButton command={next.command}>{replace.act['add-member'](next.fresh)}</CommandButton>}
      {next.type === 'remove-member' && <CommandButton command={next.command}>{replace.act['remove-member'](node.id)}</CommandButton>}
    </section>
  );
}

/** Told only of who came back: a first start finds an empty disk. */
export function LastStart({ node, frame }: StateProps) {
  const session = useSession();
  const text = useText();
  const [open, setOpen] = useState(true);
  if (node.incarnation < 2 || node.health !== 'up') return null;
  const restarts = session.moments().flatMap(({ parts }) => parts.filter(({ type }) => type === 'restart'));
  const last = restarts.findLast((each) => each.node === node.id && each.frame <= frame.number);
  const fact = last && session.frame(last.frame).facts.find((each) => each.type === 'Recovered');
  if (last === undefined || fact === undefined) return null;
  return (
    <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className={styles.summary}>{text.faults.recovery.title}</summary>
      <ol className={styles.steps}>
        {recoverySteps(text, fact).map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <Button onClick={() => session.seek(last.frame)}>{text.faults.recovery.show(last.frame)}</Button>
    </details>
  );
}

/** Only of the node whose event the step is, and folded until somebody asks. */
export function NoticedHere({ node, frame }: StateProps) {
  const { noticed } = useText().faults;
  const [open, setOpen] = useState(false);
  if (frame.event.type === 'origin' || frame.event.node !== node.id || frame.facts.length === 0) return null;
  return (
    <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className={styles.summary}>{noticed.title}</summary>
      {open && <Noticed frame={frame} />}
    </details>
  );
}
