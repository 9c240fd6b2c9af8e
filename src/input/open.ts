/** Expands sources into files: unpacks archives, recognises each file, and lists what is skipped. */
import { type Content, type Context, readRange, type Signal, seekable, sourceContent } from './content.ts';
import { type InputFile, inputFile } from './file.ts';
import { gzipContent } from './inflate.ts';
import { HEAD_BYTES, isGzip, unsupportedFormat } from './kind.ts';
import { INPUT_LIMITS, type InputCause, InputError, type InputLimits, type InputProblem } from './problem.ts';
import { isSystemName, type Source } from './source.ts';
import { type ArchiveEntry, isTarHeader, tarEntries } from './tar.ts';
import { isZip, zipEntries } from './zip.ts';

export interface InputProgress {
  /** The source that is being read. */
  readonly path: string;
  /** The position of the read in all sources together, in bytes as they are stored. */
  readonly done: number;
  readonly total: number;
}

export interface InputOptions {
  /** Cancels `openInput` and every later read of its files. */
  readonly signal?: Signal;
  /** Called at each read of a source, in `openInput` and later. It runs from 0 to `total` once for each pass over the files. */
  readonly onProgress?: (progress: InputProgress) => void;
  readonly limits?: Partial<InputLimits>;
  /** Chooses the archives inside an archive that are returned unopened, so that one of them cannot use up the limits of the rest. */
  readonly isSeparate?: (path: string) => boolean;
  /** Lists the parts of an office document, which otherwise is one binary file. */
  readonly opensOffice?: boolean;
}

interface SeparateArchive {
  readonly path: string;
  /** Expands the archive with limits of its own. Rejects as `openInput` does. */
  open(options?: Pick<InputOptions, 'isSeparate'>): Promise<ExpandedInput>;
}

export interface ExpandedInput extends Input {
  /** The archives that `isSeparate` chose. */
  readonly archives: readonly SeparateArchive[];
  /** The paths of archives that hold nothing but folders and system files. */
  readonly emptyArchives: readonly string[];
}

export interface Input {
  /** In the order of the sources and of the entries in each archive. */
  readonly files: readonly InputFile[];
  /** Files that are left out, and archives whose remainder is (`cut`, `damaged`). */
  readonly skipped: readonly InputProblem[];
}

/** Folders and skipped entries are cheap, so an archive may have this many entries for each file that the limit allows. */
const ENTRIES_PER_FILE = 4;

/** Rejects with an `InputError` only if the input as a whole is over a limit (`too-many`, `unpacks-too-large`). */
export async function openInput(sources: readonly Source[], options: InputOptions = {}): Promise<ExpandedInput> {
  const expansion = new Expansion(options);
  const { context } = expansion;
  const { onProgress } = options;
  const total = sources.reduce((sum, source) => sum + ('blob' in source ? source.blob.size : 0), 0);
  let offset = 0;
  for (const source of sources) {
    const { path } = source;
    if ('cause' in source) {
      expansion.skip(path, source.cause);
      continue;
    }
    const start = offset;
    offset += source.blob.size;
    const content = sourceContent(path, source.blob, context, (position) => onProgress?.({ path, done: start + position, total }));
    await expansion.addSource(path, content, source.isNamed === true);
  }
  return expansion.input;
}

class Expansion {
  readonly context: Context;
  private readonly files: InputFile[] = [];
  private readonly skipped: InputProblem[] = [];
  private readonly archives: SeparateArchive[] = [];
  private readonly emptyArchives: string[] = [];
  private readonly options: InputOptions;
  private readonly systemPaths = new Set<string>();
  private entries = 0;
  /** The source that is being expanded. */
  private root = '';

  constructor(options: InputOptions) {
    const { limits, signal } = options;
    this.options = options;
    this.context = { limits: { ...INPUT_LIMITS, ...limits }, signal, cursors: new Map(), unpackedBytes: 0, memoryBytes: 0 };
  }

  get input(): ExpandedInput {
    return { files: this.files, skipped: this.skipped, archives: this.archives, emptyArchives: this.emptyArchives };
  }

  skip(path: string, cause: InputCause): void {
    this.skipped.push({ ...cause, path });
  }

  async addSource(path: string, content: Content, isNamed: boolean): Promise<void> {
    this.root = path;
    if (isNamed || !this.skipsSystemFile('', path)) await this.add(path, async () => content, 0);
  }

  /** Skips a system file, or a file below a system folder. The folder is listed once. */
  private skipsSystemFile(prefix: string, name: string): boolean {
    const parts = name.split('/');
    const index = parts.findIndex(isSystemName);
    if (index < 0) return false;
    const path = prefix + parts.slice(0, index + 1).join('/');
    if (!this.systemPaths.has(path)) this.skip(path, { code: 'system' });
    this.systemPaths.add(path);
    return true;
  }

  private async add(path: string, open: (path: string) => Promise<Content>, depth: number): Promise<void> {
    try {
      await this.expand(path, await open(path), depth);
    } catch (error) {
      if (!(error instanceof InputError) || ['too-many', 'unpacks-too-large'].includes(error.problem.code)) throw error;
      this.skip(path, error.problem);
    }
  }

  private async expand(path: string, content: Content, depth: number): Promise<void> {
    const { context } = this;
    const { files, nesting } = context.limits;
    // The copy keeps a small head from holding a large piece in memory.
    const head = (await readRange(content, 0, HEAD_BYTES, true)).slice();
    const format = unsupportedFormat(head);
    if (format !== undefined) return this.skip(path, { code: 'unsupported', format });
    const isArchive = isGzip(head) || isTarHeader(head) || isZip(head);
    if (isArchive && depth >= nesting) return this.skip(path, { code: 'too-deep', limit: nesting });
    if (isArchive && path !== this.root && this.options.isSeparate?.(path)) return this.separate(path, content, depth);
    if (isGzip(head)) return this.expand(path, gzipContent(path, content, context), depth + 1);
    if (isTarHeader(head)) return this.addEntries(path, tarEntries(path, content), depth + 1);
    const entries = isZip(head) ? await this.entriesOfZip(path, content, depth) : undefined;
    if (entries !== undefined) return this.addEntries(path, entries, depth + 1);
    if (this.files.length >= files) throw new InputError(this.root, { code: 'too-many', limit: files });
    this.files.push(inputFile(path, content, head, context));
  }

  private separate(path: string, content: Content, depth: number): void {
    const open: SeparateArchive['open'] = async (options) => {
      const inner = new Expansion({ ...this.options, isSeparate: options?.isSeparate ?? (() => false) });
      inner.root = path;
      await inner.add(path, async () => content, depth);
      return inner.input;
    };
    this.archives.push({ path, open });
  }

  private async entriesOfZip(path: string, content: Content, depth: number): Promise<readonly ArchiveEntry[] | undefined> {
    const { context, options } = this;
    // The entries of an outermost zip are read independently, so with separate limits one large entry must not refuse the others.
    const isUnlimited = depth === 0 && options.isSeparate !== undefined;
    const charged = isUnlimited ? { ...context, limits: { ...context.limits, unpackedBytes: Number.POSITIVE_INFINITY } } : context;
    return zipEntries(path, await seekable(path, content, context), charged, options.opensOffice === true);
  }

  private async addEntries(archive: string, entries: AsyncIterable<ArchiveEntry> | Iterable<ArchiveEntry>, depth: number): Promise<void> {
    const limit = this.context.limits.files;
    let isEmpty = true;
    for await (const entry of entries) {
      const name = entry.name.replace(/^(?:\.?\/)+/, '');
      // A system folder such as node_modules is skipped as a whole, so its entries do not count.
      if (!name.split('/').slice(0, -1).some(isSystemName)) this.entries += 1;
      if (this.entries + this.systemPaths.size > limit * ENTRIES_PER_FILE) throw new InputError(this.root, { code: 'too-many', limit });
      if ('isFolder' in entry || this.skipsSystemFile(`${archive}/`, name)) continue;
      isEmpty = false;
      if ('cause' in entry) this.skip(`${archive}/${name}`, entry.cause);
      else await this.add(`${archive}/${name}`, entry.open, depth);
    }
    if (isEmpty) this.emptyArchives.push(archive);
  }
}
