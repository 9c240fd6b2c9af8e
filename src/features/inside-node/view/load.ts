/** What goes along the way of a small step, in a few letters. */
import { messageLabel } from '#view/frame';
import type { SmallStep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';

export function loadOf({ kind, from, to, flights }: SmallStep, text: InsideText): string {
  const entries = from >= to ? `${to}` : `${from}–${to}`;
  switch (kind) {
    case 'ask':
    case 'propose':
      return text.inside.loads.request;
    case 'arrive':
      return flights[0] === undefined ? '' : messageLabel(flights[0].message, text);
    case 'append':
    case 'write':
    case 'apply':
    case 'hand':
      return to === 0 ? text.inside.loads.state : entries;
    case 'ready':
      return 'Ready';
    case 'call':
      return 'gRPC';
    case 'watch':
      return text.inside.loads.event;
    case 'answer':
    case 'print':
      return 'OK';
    case 'refuse':
      return '✗';
    case 'flushed':
    case 'advance':
      return '✓';
    case 'read':
      return text.inside.loads.value;
    case 'install':
    case 'snapshot':
    case 'start':
      return text.inside.loads.snapshot;
    default:
      return '';
  }
}
