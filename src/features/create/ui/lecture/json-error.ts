/** Locates a syntax error in JSON. The messages of `JSON.parse` differ between browsers, and often have no position. */
import { attemptNow } from '#session';

const TOKEN = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[\w.+-]+|[^ \t\r\n]/g;

/** Returns the line of the first error in a text that is not JSON; the last line if it only ends too early. */
export function jsonErrorLine(text: string): number {
  const lineAt = (index: number): number => text.slice(0, index).split('\n').length;
  const closers: string[] = [];
  let expected: 'value' | 'key' | 'colon' | 'comma' = 'value';
  let previous = { token: '', index: 0 };
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    const isLiteral = /^["\w-]/.test(token) && attemptNow(() => JSON.parse(token)) !== undefined;
    if (token === closers.at(-1)) {
      if (expected !== 'comma' && !'{['.includes(previous.token)) return lineAt(previous.index);
      closers.pop();
      expected = 'comma';
    } else if (expected === 'value' && '{['.includes(token)) {
      closers.push(token === '{' ? '}' : ']');
      expected = token === '{' ? 'key' : 'value';
    } else if (expected === 'value' && isLiteral) expected = 'comma';
    else if (expected === 'key' && isLiteral && token.startsWith('"')) expected = 'colon';
    else if (expected === 'colon' && token === ':') expected = 'value';
    else if (expected === 'comma' && token === ',' && closers.length > 0) expected = closers.at(-1) === '}' ? 'key' : 'value';
    else return lineAt(index);
    previous = { token, index };
  }
  return lineAt(previous.index);
}
