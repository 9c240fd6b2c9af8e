/** The short name of a request in a list or a diagram, such as `put x=7`. */
import { onOneLine, writeName } from '../log/cell-text.ts';
import type { RequestFate } from '../summary/facts.ts';
import type { Catalogue } from '../text/catalogue.ts';

export function requestLabel({ kind }: Pick<RequestFate, 'kind'>, text: Catalogue): string {
  const words = text.summary.label;
  if (kind.type === 'transfer') return words.transfer(kind.to);
  if (kind.type === 'change') return kind.roleChange ? words[kind.roleChange.type](kind.roleChange.node) : words.change(kind.changes);
  const { op } = kind;
  if (op.type === 'get' && op.local) return text.screen.op.getLocally(onOneLine(op.key));
  const operand = 'value' in op ? writeName(text, op) : onOneLine(op.key);
  return `${op.type} ${operand}`;
}
