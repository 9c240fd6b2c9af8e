/** Sources: the files that a user picked or dropped, before anything is read. */
import { INPUT_LIMITS, type InputCause, InputError, unreadable } from './problem.ts';

/** The part of `Blob` that is used. */
export interface Sliceable {
  readonly size: number;
  slice(from: number, to: number): { arrayBuffer(): Promise<ArrayBuffer> };
}

/** A file, or the reason why it is left out. A browser's sources can be posted to a worker. */
export type Source =
  /** `isNamed`: the user typed this path, so it is read even if it lies below a system folder. */
  { readonly path: string; readonly blob: Sliceable; readonly isNamed?: boolean } | { readonly path: string; readonly cause: InputCause };

/** The part of `File` that is used. */
interface PickedFile extends Sliceable {
  readonly name: string;
  readonly webkitRelativePath?: string;
}

/** The part of `DataTransfer` that is used. */
export interface Drop {
  readonly items: Iterable<{ webkitGetAsEntry?(): DropEntry | null }>;
  readonly files: Iterable<PickedFile>;
}

interface DropEntry {
  readonly fullPath: string;
  readonly isDirectory: boolean;
}

type Callbacks<Result> = (resolve: (result: Result) => void, reject: (error: unknown) => void) => void;

interface FileEntry extends DropEntry {
  readonly file: Callbacks<PickedFile>;
}

interface FolderEntry extends DropEntry {
  createReader(): { readonly readEntries: Callbacks<readonly DropEntry[]> };
}

const SYSTEM_NAME = /^(?:\._.*|\.DS_Store|__MACOSX|Thumbs\.db|desktop\.ini|\.git|node_modules)$/i;

/** Whether a file or folder of this name is one that operating systems and tools leave beside a user's files. */
export function isSystemName(name: string): boolean {
  return SYSTEM_NAME.test(name);
}

export function baseName(path: string): string {
  return path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
}

export function byPath(a: { readonly path: string }, b: { readonly path: string }): number {
  return a.path < b.path ? -1 : Number(a.path > b.path);
}

/** The files of an `<input type="file">`, with or without `webkitdirectory`. */
export function sourcesOfFiles(files: Iterable<PickedFile>): readonly Source[] {
  const sources = [...files].map((blob) => ({ path: blob.webkitRelativePath || blob.name, blob }));
  // Browsers list a folder in no particular order.
  return sources.some(({ blob }) => blob.webkitRelativePath) ? sources.sort(byPath) : sources;
}

/** Dropped files and the files below dropped folders. Call it during the drop event: afterwards the browser empties `drop`. */
export async function sourcesOfDrop(drop: Drop, limit = INPUT_LIMITS.files): Promise<readonly Source[]> {
  const roots = [...drop.items].flatMap((item) => item.webkitGetAsEntry?.() ?? []);
  if (!roots.some(({ isDirectory }) => isDirectory)) return sourcesOfFiles(drop.files);
  const sources: Source[] = [];
  const entries = [...roots];
  for (const entry of entries) {
    const path = entry.fullPath.replace(/^\//, '');
    try {
      if (isSystemName(baseName(path))) sources.push({ path, cause: { code: 'system' } });
      else if (entry.isDirectory) entries.push(...(await childrenOf(entry as FolderEntry, limit)));
      else sources.push({ path, blob: await new Promise((resolve, reject) => (entry as FileEntry).file(resolve, reject)) });
    } catch (error) {
      sources.push({ path, cause: unreadable(error) });
    }
    if (sources.length > limit) throw new InputError(path.split('/')[0] ?? path, { code: 'too-many', limit });
  }
  return sources.sort(byPath);
}

async function childrenOf(folder: FolderEntry, limit: number): Promise<readonly DropEntry[]> {
  const reader = folder.createReader();
  const children: DropEntry[] = [];
  // The reader returns one batch per call, and an empty batch at the end.
  while (children.length <= limit) {
    const batch = await new Promise<readonly DropEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) break;
    children.push(...batch);
  }
  return children;
}

/** Pasted text, or bytes that are already in memory. In a browser, pass a `File` instead if the source must reach a worker. */
export function sourceOf(path: string, content: string | Uint8Array): Source {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  const slice = (from: number, to: number) => ({ arrayBuffer: async () => new Uint8Array(bytes.subarray(from, to)).buffer });
  return { path, blob: { size: bytes.length, slice } };
}
