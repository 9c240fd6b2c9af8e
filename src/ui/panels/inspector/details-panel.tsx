/** All of what is selected, and what can be done with it. */
import type { ReactNode } from 'react';
import { type Frame, type MessageId, nodeOf } from '#sim';
import { useFrame, useSessionState, useText } from '../../session-context.tsx';
import { useStep } from '../../state/steps/step.ts';
import { EntryDetail } from './entry-detail.tsx';
import { EventDetail } from './event-detail.tsx';
import { LinkDetail } from './link-detail.tsx';
import { MessageDetail } from './message-detail.tsx';
import { NodeDetail } from './node-detail.tsx';
import styles from './panels.module.css';
import { TermDetail } from './term-detail.tsx';

export function DetailsPanel() {
  const { screen } = useText();
  const frame = useFrame();
  const selection = useSessionState((state) => state.selection);
  switch (selection?.type) {
    case 'node': {
      const node = nodeOf(frame.nodes, selection.node);
      return node === undefined ? <Nothing text={screen.details.nothing} /> : <NodeDetail node={node} frame={frame} />;
    }
    case 'message':
      return <SelectedMessage id={selection.message} frame={frame} />;
    case 'link':
      return <LinkDetail key={`${selection.from}-${selection.to}`} a={selection.from} b={selection.to} frame={frame} />;
    case 'entry':
      return <EntryDetail node={selection.node} index={selection.index} term={selection.term} frame={frame} />;
    case 'event':
      return <EventDetail frame={selection.frame} />;
    case 'term':
      return <TermDetail term={selection.term} frame={frame} />;
    default:
      return <Nothing text={screen.details.nothing} />;
  }
}

/** The message is in flight, or has caused the step. */
function SelectedMessage({ id, frame }: { readonly id: MessageId; readonly frame: Frame }): ReactNode {
  const { screen } = useText();
  const { event, number } = useStep().decision.frame;
  const flight = frame.flights.find((each) => each.id === id);
  if (flight !== undefined) return <MessageDetail flight={flight} frame={frame} />;
  if (event.type !== 'deliver' || event.flight.id !== id) return <Nothing text={screen.details.nothing} />;
  return <MessageDetail flight={event.flight} frame={frame} deliveredIn={number} />;
}

function Nothing({ text }: { readonly text: string }) {
  return <p className={styles.nothing}>{text}</p>;
}
