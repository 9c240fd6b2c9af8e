/** Opens picked or dropped files through the first route that takes them (file-routes.ts). */
import {
  type ExpandedInput,
  INPUT_WORDS,
  type Input,
  InputError,
  type InputProgress,
  openInput,
  type Source,
  sourcesOfFiles,
} from '#input';
import type { Session } from '#session';
import type { Catalogue } from '#view/text';
import { reportingProblems } from '../read-file.ts';
import type { Work } from '../work.ts';
import { claimed, FILE_ROUTES } from './file-routes.ts';

/** Smaller inputs are read too quickly for a progress message. */
const PROGRESS_FROM_BYTES = 4_194_304;
const PROBLEMS_SHOWN = 3;

/** Reports the progress and the outcome through `say`. */
export function openSources(
  shown: Session,
  text: Catalogue,
  pending: readonly Source[] | Promise<readonly Source[]>,
  say: Work['say'],
  stop: AbortSignal,
): Promise<void> {
  const session = shown.forNewRun();
  const words = text.share.files;
  return reportingProblems(text, say, async () => {
    const sources = await pending;
    if (sources.length === 0) return say(words.none, true);
    let isListing = true;
    const onProgress = ({ done, total }: InputProgress) => {
      if (isListing && total >= PROGRESS_FROM_BYTES) say(words.reading(Math.floor((100 * done) / total)));
    };
    const input = await openInput(sources, { signal: stop, onProgress }).catch(async (error: unknown) => {
      if (!(error instanceof InputError)) throw error;
      // One student's large archive must not refuse the whole class.
      const parts = separateParts(() => openInput(sources, { signal: stop, isSeparate: () => true }));
      for await (const part of parts) if (await claimed({ ...part, sources, session, text, say, stop })) return undefined;
      throw error;
    });
    isListing = false;
    if (input === undefined) return;
    for (const route of FILE_ROUTES) if (await route({ ...input, sources, session, text, say, stop })) return;
    const causes = input.skipped.filter(({ code }) => code !== 'system' || input.files.length === 0);
    const sentences = causes.slice(0, PROBLEMS_SHOWN).map(INPUT_WORDS[text.language].problem);
    if (input.files.length > 0) sentences.unshift(input.files.length === 1 ? words.unknown : words.allUnknown(input.files.length));
    say(sentences.length === 0 ? words.none : text.screen.sentences(sentences), true);
  });
}

/** Lists the files of each archive by themselves, and leaves out the archives that exceed the limits. */
async function* separateParts(open: () => Promise<ExpandedInput>): AsyncGenerator<Input> {
  const input = await open().catch((error: unknown) => (error instanceof InputError ? undefined : Promise.reject(error)));
  if (input === undefined) return;
  yield input;
  for (const archive of input.archives) yield* separateParts(() => archive.open({ isSeparate: () => true }));
}

export function openFile(session: Session, text: Catalogue, file: File, say: Work['say'], stop: AbortSignal): Promise<void> {
  return openSources(session, text, sourcesOfFiles([file]), say, stop);
}
