/** The short label of the data that travels along a substep's arrow. */
import type { Substep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';

export function loadOf({ kind, from, to }: Substep, text: InsideText, hasSnapshot: boolean): string {
  const entries = from >= to ? `${to}` : `${from}–${to}`;
  switch (kind) {
    case 'ask':
    case 'propose':
      return text.inside.loads.request;
    case 'append':
    case 'write':
      return to === 0 ? text.inside.loads[hasSnapshot ? 'snapshot' : 'state'] : entries;
    case 'watch':
      return text.inside.loads.event;
    case 'answer':
    case 'print':
      return 'OK';
    case 'refuse':
      return '✗';
    case 'flushed':
      return '✓';
    case 'read':
      return text.inside.loads.value;
    case 'snapshot':
    case 'start':
      return text.inside.loads.snapshot;
    default:
      return '';
  }
}
