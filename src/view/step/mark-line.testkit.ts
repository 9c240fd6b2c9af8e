/** Writes a mark as one line of a transcript: its sentence, then all that decides its drawing. */

import { EN } from '../text/en.ts';
import type { Mark } from './mark.ts';

/** Fields that are not drawn, or that the sentence repeats. Any other field is stored. */
const OMITTED = new Set([
  ...['shape', 'describe', 'explain', 'legend', 'isTransient', 'revealsAnswer', 'whileAsking', 'isProgress', 'isUntitled', 'concepts'],
  ...['call', 'wordings', 'data', 'type'],
]);

function fieldsText(fields: object): string {
  return Object.entries(fields)
    .filter(([name, value]) => !OMITTED.has(name) && value !== undefined && value !== false)
    .map(([name, value]) => (value === true ? name : `${name}=${valueText(value)}`))
    .join(' ');
}

function valueText(value: unknown): string {
  if (typeof value === 'function') return `"${[value(EN)].flat().join(' / ')}"`;
  if (typeof value === 'number') return `${Number(value.toFixed(2))}`;
  if (Array.isArray(value) || value instanceof Map) return `[${[...value].map(valueText)}]`;
  return typeof value === 'object' && value !== null ? `(${fieldsText(value)})` : `${value}`;
}

export function markLine(mark: Mark): string {
  return `${mark.describe(EN)}  <${mark.shape} ${fieldsText(mark)}>`;
}
