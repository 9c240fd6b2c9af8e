/** Sentences about the opened files of a real etcd, shared by the page and the command line. */
import { type Bytes, type Database, type MemberFiles, textOfBytes } from '../core/index.ts';
import type { EtcdWords } from '../text/index.ts';
import { idText, problemText } from './real-log.ts';
import { bytesText } from './scene.ts';

/** Returns everything that limits what the files show. */
export function warningsOf({ realLog, storeFiles }: EtcdWords, { log, database, limitation, problems }: MemberFiles): readonly string[] {
  const [first, last] = [log?.steps[0]?.index ?? 0, log?.steps.at(-1)?.index ?? 0];
  const warnings = problems.map((problem) =>
    problem === log?.problem ? `${problemText(realLog, problem)} ${realLog.until(last)}` : problemText(realLog, problem),
  );
  if (database?.hasDamagedMeta) warnings.push(storeFiles.damagedMeta);
  if (log?.isShortened) warnings.push(storeFiles.shortened(first));
  if (limitation !== undefined) warnings.push(storeFiles.limitation[limitation](first, last, database?.consistentIndex ?? 0));
  const hasReplayed = log?.base !== undefined && log.base < last;
  if (hasReplayed && (log.hasRights || database?.isAuthEnabled)) warnings.push(realLog.hasRights);
  return warnings;
}

/** Returns the properties of a database as labels and values. */
export function factsOf({ storeFiles: words }: EtcdWords, database: Database): readonly (readonly [string, string])[] {
  const members = database.members.map(({ id, name = '', peerUrls, isLearner }) =>
    [printable(name), idText(id), ...peerUrls.map(printable), isLearner ? words.learner : ''].filter(Boolean).join(' '),
  );
  const facts = [
    [words.size, bytesText(database.file.size)],
    [words.revision, `${database.revision}`],
    [words.compacted, database.compacted < 0 ? words.never : `${database.compacted}`],
    [words.records, `${database.history.recordCount}`],
    [words.consistentIndex, `${database.consistentIndex}`],
    [words.version, printable(database.clusterVersion)],
    [words.checksum, database.isSnapshot ? words.verified : words.noChecksum],
    [words.members, members.join('\n')],
  ] as const;
  return facts.filter(([, value]) => value !== '');
}

const hex = (character: string): string => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;

/** Replaces control characters, which fonts cannot draw, by `\n` or `\xNN`. */
export function escapeControls(text: string): string {
  return text.replace(/\p{Cc}/gu, (control) => (control === '\n' ? '\\n' : hex(control)));
}

/** Returns UTF-8 as text, and control characters and the bytes of binary data as `\xNN`. */
export function printable(bytes: Bytes): string {
  const text = textOfBytes(bytes);
  // A value that was cut may end within a character.
  const isBinary = (bytes.length > 3 ? text.slice(0, -1) : text).includes('\ufffd');
  return isBinary ? bytes.replace(/[^ -~]/g, hex) : escapeControls(text);
}
