/** Adds the previews for chats to dist/. `npm start` runs this in a process of its own, while it already serves the page. */
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { PREVIEW_FOLDER, previewFiles } from './previews-plugin.ts';

const files = await previewFiles();

// The folder appears whole or not at all, so that a later start can tell whether this one finished.
const folder = resolve(import.meta.dirname, '../../dist', PREVIEW_FOLDER);
const unfinished = `${folder}-${process.pid}`;
mkdirSync(unfinished);
for (const { fileName, source } of files) writeFileSync(join(unfinished, basename(fileName)), source);
for (let attemptsLeft = 20; !existsSync(folder); attemptsLeft -= 1) {
  try {
    renameSync(unfinished, folder);
  } catch (error) {
    // Windows refuses to rename a folder while a virus scanner reads its new files.
    if (attemptsLeft === 0) throw error;
    await setTimeout(250);
  }
}
rmSync(unfinished, { recursive: true, force: true });
