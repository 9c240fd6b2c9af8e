/** Plays a draft in the background, and lists what is wrong with it. */

import { useEffect, useState } from 'react';
import { loadLessonOptions, type Outline, outlineOf, type PlayedLesson, playLesson } from '#scenario';
import type { Finding } from '#ui/editor/raft-editor.tsx';
import { inPieces } from '#ui/files/in-pieces.ts';
import { features } from '#ui/installed-features.ts';
import { fileProblemText, fileTroubleText, fileWarningText } from '#view/export';
import type { CreateText } from '../text/index.ts';

export interface Analysis {
  readonly source: string;
  readonly played: PlayedLesson;
  /** Absent if the text has an error. A lesson that only lacks its first scene has an outline. */
  readonly outline?: Outline;
  /** Why the text could not be played at all, such as a program that could not be fetched. */
  readonly failure?: string;
}

/** Milliseconds without a change after which a text is played. */
const DELAY = 200;

let latest: { readonly source: string; readonly stop: AbortController; readonly result: Promise<Analysis | undefined> } | undefined;

/** Resolves to undefined if another text is asked for first. */
export function analyse(source: string): Promise<Analysis | undefined> {
  if (latest?.source === source) return latest.result;
  latest?.stop.abort();
  const stop = new AbortController();
  const result = play(source, stop.signal).catch((error: unknown): Analysis => {
    if (latest?.stop === stop) latest = undefined;
    return { source, played: { ok: false, problems: [] }, failure: error instanceof Error ? error.message : String(error) };
  });
  latest = { source, stop, result };
  return result;
}

async function play(source: string, stop: AbortSignal): Promise<Analysis | undefined> {
  const options = await loadLessonOptions(source, features().loadProgram);
  // English leaves the texts as they are written.
  const played = await inPieces(playLesson(source, 'en', options), () => {}, stop);
  if (played === undefined) return undefined;
  const run = played.ok || played.trouble?.code === 'no-scene' ? played.run : undefined;
  return { source, played, ...(run && { outline: outlineOf(source, run.file, run) }) };
}

/** The latest finished analysis, which may be that of an earlier text. */
export function useAnalysis(source: string): Analysis | undefined {
  const [analysis, setAnalysis] = useState<Analysis>();
  useEffect(() => {
    let isWanted = true;
    const start = () => void analyse(source).then((result) => isWanted && result && setAnalysis(result));
    const timer = setTimeout(start, latest === undefined || latest.source === source ? 0 : DELAY);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [source]);
  return analysis;
}

export function findingsOf(text: CreateText, { played, outline, failure }: Analysis): readonly Finding[] {
  const error = (line: number, message: string): Finding => ({ line, severity: 'error', message });
  const warning = (line: number, message: string): Finding => ({ line, severity: 'warning', message });
  const { problems = [], trouble } = played.ok || outline !== undefined ? {} : played;
  const { warnings = [], expectations = [] } = played.run ?? {};
  return [
    ...(failure === undefined ? [] : [error(1, text.exports.file.failed(failure))]),
    ...problems.map((problem) => ({ ...error(problem.line, fileProblemText(text, problem)), column: problem.column })),
    ...(trouble === undefined ? [] : [error(trouble.line, fileTroubleText(text, trouble))]),
    ...expectations.filter(({ ok }) => !ok).map(({ line, frame }) => warning(line, text.create.unmet(frame))),
    ...warnings.map((each) => warning(each.line, fileWarningText(text, each))),
  ];
}
