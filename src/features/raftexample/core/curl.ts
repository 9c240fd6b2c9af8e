/** Reads and writes one curl line. There is no shell, so only quotes and backslashes are interpreted. */
import type { NodeId } from '#raft';
import type { HttpExchange } from '#sim';

export interface HttpRequest {
  readonly node: NodeId;
  readonly method: string;
  /** Without the leading slash. */
  readonly path: string;
  readonly body: string;
}

/** The reason why a line sends no request. */
export interface CurlProblem {
  readonly problem:
    | 'program'
    | 'quote'
    | 'shell'
    | 'option'
    | 'argument'
    | 'file'
    | 'url'
    | 'address'
    | 'down'
    | 'paused'
    | 'length'
    | 'id';
  readonly detail: string;
}

/** Options that change nothing here: no response redirects, there is no progress meter, and the status is always shown. */
const NEUTRAL_OPTION = /^(?:-[LsSiv]+|--(?:location|silent|show-error|include|verbose))$/;
const OPTION_WITH_VALUE = /^(?:-[LsSiv]*([Xd])(.*)|--(request|data|data-raw|data-binary))$/s;
const NODE_URL = /^(?:http:\/\/)?(?:127\.0\.0\.1|localhost):([1-9]\d{0,2})2380(?:\/([^#\s]*)(?:#.*)?)?$/i;
const WORD_PART = /'([^']*)'|"((?:\\.|[^"\\])*)"|‘([^’]*)’|“([^”]*)”|\\(.)|(.)/gsu;

export function parseCurl(line: string): HttpRequest | CurlProblem {
  const words = splitWords(line.replace(/^\s*\$\s/, ''));
  if ('problem' in words) return words;
  if (words.shift() !== 'curl') return { problem: 'program', detail: '' };
  const urls: string[] = [];
  const data: string[] = [];
  let method: string | undefined;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith('-')) urls.push(word);
    else if (word === '-I' || word === '--head') method = 'HEAD';
    else if (!NEUTRAL_OPTION.test(word)) {
      const option = takeOption(word, words);
      if ('problem' in option) return option;
      if (option.isMethod) method = option.value;
      else data.push(option.value);
    }
  }
  return requestTo(urls, method ?? (data.length > 0 ? 'POST' : 'GET'), data.join('&'));
}

/** Takes the option's value from `rest` unless it is attached, as in `-XPUT`. */
function takeOption(word: string, rest: string[]): { readonly isMethod: boolean; readonly value: string } | CurlProblem {
  const [, letter, attached, name = letter] = OPTION_WITH_VALUE.exec(word) ?? [];
  if (name === undefined) return { problem: 'option', detail: word };
  const value = attached || rest.shift();
  if (value === undefined) return { problem: 'argument', detail: word };
  if (value.startsWith('@') && name !== 'data-raw') return { problem: 'file', detail: value };
  return { isMethod: name === 'X' || name === 'request', value };
}

function requestTo([url, another]: readonly string[], method: string, body: string): HttpRequest | CurlProblem {
  if (url === undefined || another !== undefined) return { problem: 'url', detail: '' };
  const [, node, path = ''] = NODE_URL.exec(url) ?? [];
  return node === undefined ? { problem: 'address', detail: url } : { node: Number(node), method, path, body };
}

function splitWords(line: string): string[] | CurlProblem {
  const words: string[] = [];
  let word: string | undefined;
  for (const [, single, double, curlySingle, curlyDouble, escaped, plain = ''] of `${line} `.matchAll(WORD_PART)) {
    if (/['"‘“]/.test(plain)) return { problem: 'quote', detail: plain };
    if (/[|&;<>$`]/.test(plain)) return { problem: 'shell', detail: plain };
    // A pasted line continuation arrives as a backslash and a space between two words.
    if (/\s/.test(plain) || (word === undefined && escaped === ' ')) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? '') + (single ?? double?.replaceAll(/\\(["\\$`])/g, '$1') ?? curlySingle ?? curlyDouble ?? escaped ?? plain);
  }
  return word === undefined ? words : [...words, word];
}

/** Returns a line that sends the exchange's request. */
export function curlLine({ node, method, path, value = '' }: Pick<HttpExchange, 'node' | 'method' | 'path' | 'value'>): string {
  const start = `curl -L ${quoted(`http://127.0.0.1:${node}2380/${path}`)}`;
  if (method === 'PUT') return `${start} -XPUT ${value.startsWith('@') ? '--data-raw' : '-d'} ${quoted(value)}`;
  if (method === 'POST') return `${start} -XPOST -d http://127.0.0.1:${path}2379`;
  return method === 'GET' ? start : `${start} -XDELETE`;
}

function quoted(word: string): string {
  return /^[\p{L}\d_.:/=@%+-]+$/u.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
