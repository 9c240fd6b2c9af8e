/** One file of an input, with the ways to read it. */
import { type Content, type Context, concat, piecesOf, readRange, seekable } from './content.ts';
import { type FileKind, kindOf } from './kind.ts';
import { type InputCause, InputError, type InputProblem, isEarlyEnd } from './problem.ts';
import { baseName } from './source.ts';
import { decode, type Encoding, encodingOf, previewText, splitLines } from './text.ts';

export interface ReadOptions {
  /** The byte offset to start at. */
  readonly from?: number;
  /**
   * Makes reading tolerant. It hears of `cut` and `damaged` (reading ends there), `encoding` (invalid bytes become U+FFFD) and
   * `long-line` (the line is shortened), once each. Without it they are thrown, after all that came before was delivered.
   */
  readonly onProblem?: (problem: InputProblem) => void;
}

export interface RandomAccess {
  readonly size: number;
  /** Returns `length` bytes, or fewer at the end of the file. Do not modify them. */
  read(offset: number, length: number): Promise<Uint8Array>;
}

/** Every method can be called any number of times, and fails with an `InputError` or with the reason of the signal. */
export interface InputFile {
  /** With folders and archives, as in `logs.zip/m1/etcd.log.gz`. */
  readonly path: string;
  /** The last part of the path, without the `.gz` of a file that was unpacked. */
  readonly name: string;
  /** Unpacked bytes. Undefined for a gzip file. */
  readonly size: number | undefined;
  readonly kind: FileKind;
  /** Undefined if the file is not text. */
  readonly encoding: Encoding | undefined;
  /** Whether the file is read through a decompressor, so that `randomAccess` needs memory. */
  readonly isCompressed: boolean;
  /** The first 16 KiB, for recognising further kinds. */
  readonly head: Uint8Array;
  /** `head` as text, decoded leniently. Empty if the file is not text. */
  preview(): string;
  /** The bytes in pieces of at most 64 KiB. They stay valid; do not modify them. */
  bytes(options?: ReadOptions): AsyncIterable<Uint8Array>;
  /** The text in pieces, without a byte order mark. */
  text(options?: ReadOptions): AsyncIterable<string>;
  /** The lines in batches, without their line ends. */
  lines(options?: ReadOptions): AsyncIterable<readonly string[]>;
  /** The whole text of a file of at most `limit` bytes. */
  readText(limit: number): Promise<string>;
  /** All bytes of a file of at most `limit` bytes. */
  readBytes(limit: number): Promise<Uint8Array>;
  /** Reads in place if the file is not compressed. Otherwise it is unpacked into memory once, within `memoryBytes`. */
  randomAccess(): Promise<RandomAccess>;
}

export function inputFile(path: string, content: Content, head: Uint8Array, context: Context): InputFile {
  const name = content.size === undefined ? baseName(path).replace(/\.gz$/i, '') : baseName(path);
  const encoding = encodingOf(head);
  const preview = () => (encoding === undefined ? '' : previewText(head, encoding));
  const reporter = (options: ReadOptions | undefined) => (cause: InputCause) => {
    if (options?.onProblem === undefined) throw new InputError(path, cause);
    options.onProblem({ ...cause, path });
  };
  async function* bytes(options?: ReadOptions): AsyncGenerator<Uint8Array> {
    try {
      yield* piecesOf(content, options?.from);
    } catch (error) {
      if (!isEarlyEnd(error)) throw error;
      reporter(options)(error.problem);
    }
  }
  async function* limited(limit: number): AsyncGenerator<Uint8Array> {
    let count = 0;
    for await (const piece of bytes()) {
      count += piece.length;
      if ((content.size ?? count) > limit) throw new InputError(path, { code: 'too-large', size: content.size, limit });
      yield piece;
    }
  }
  const text = (options?: ReadOptions) => decode(bytes(options), encoding ?? 'utf-8', reporter(options));
  let inMemory: ReturnType<typeof seekable> | undefined;
  return {
    path,
    name,
    size: content.size,
    kind: kindOf(name, head, encoding),
    encoding,
    isCompressed: !content.isSeekable,
    head,
    preview,
    bytes,
    text,
    lines(options) {
      const separator = /^[^\n]*\r[^\n]+$/.test(preview()) ? '\r' : '\n';
      return splitLines(text(options), separator, context.limits.lineLength, reporter(options));
    },
    async readText(limit) {
      if (encoding === undefined && (content.size ?? 0) <= limit) throw new InputError(path, { code: 'not-text' });
      let whole = '';
      for await (const piece of decode(limited(limit), encoding ?? 'utf-8', reporter(undefined))) whole += piece;
      return whole;
    },
    async readBytes(limit) {
      const pieces: Uint8Array[] = [];
      for await (const piece of limited(limit)) pieces.push(piece);
      return concat(pieces);
    },
    async randomAccess() {
      inMemory ??= seekable(path, content, context);
      const whole = await inMemory;
      return { size: whole.size, read: (offset, length) => readRange(whole, offset, length) };
    },
  };
}
