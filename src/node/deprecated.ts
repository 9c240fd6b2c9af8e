/** Exports of earlier releases that the product no longer uses. */
import { decodeRequest } from './key-value.ts';

/** @deprecated Use `decodeRequest`. Returns an entry in short, such as `x=1`, `del x` or `x: 1→2`, and other data as text. */
export function describeEntryData(data: Uint8Array | undefined): string {
  if (data === undefined) return '';
  const op = decodeRequest(data)?.op;
  if (op === undefined) return new TextDecoder().decode(data);
  if (op.type === 'put') return `${op.key}=${op.value}`;
  if (op.type === 'cas') return `${op.key}: ${op.expect ?? '∅'}→${op.value}`;
  return op.type === 'delete' ? `del ${op.key}` : `get ${op.key}`;
}
