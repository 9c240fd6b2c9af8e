/** Reads the lines of a file that hold a scene's text or its translation. */
import { BOOKMARK_LENGTH, NOTE_LENGTH } from '../bookmark.ts';
import { isPlain } from '../plain-text.ts';
import { freeTextOf, unquoted } from './line.ts';
import { FileTrouble } from './problem.ts';
import type { Action, Translation } from './read.ts';
import type { Line } from './source-line.ts';

/** `scene "name": a note to the end of the line`. `beat` means the same. */
export function beatOf(line: Line): Action & { type: 'beat' } {
  const [all = '', quoted = ''] = /^(?:beat|scene)\s+("(?:[^"\\]|\\.)*")\s*(?::\s*|$)/.exec(line.text) ?? [];
  if (quoted === '') throw new FileTrouble('expected', line.at + 'beat '.length, `${line.text.split(/\W/)[0]} "…": …`);
  const at = line.at + all.indexOf('"');
  const name = unquoted(quoted, at);
  const rest = line.text.slice(all.length);
  const note = freeTextOf(rest, line.at + all.length);
  if (name.length > BOOKMARK_LENGTH || !isPlain(name)) throw new FileTrouble('bad-text', at, `${BOOKMARK_LENGTH}`);
  if (note.length > NOTE_LENGTH || !isPlain(note)) throw new FileTrouble('bad-text', line.at + all.length, `${NOTE_LENGTH}`);
  return { type: 'beat', name, note };
}

/** `"English": translation | what is said with it`. */
export function translationOf(line: Line): readonly [string, Translation] {
  const [all = '', quoted = ''] = /^("(?:[^"\\]|\\.)*")\s*:\s*/.exec(line.text) ?? [];
  if (quoted === '') throw new FileTrouble('expected', line.at, '"…": …');
  const at = line.at + all.length;
  const rest = line.text.slice(all.length);
  const said = freeTextOf(rest, at);
  if (said.length > BOOKMARK_LENGTH + NOTE_LENGTH || !isPlain(said)) throw new FileTrouble('bad-text', at, `${NOTE_LENGTH}`);
  const [text = '', ...more] = said.split(' | ');
  return [unquoted(quoted, line.at), [text, more.join(' | ')]];
}
