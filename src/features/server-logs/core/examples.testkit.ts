/** Analyses a built-in example, as the page does. */
import { readFileSync } from 'node:fs';
import { LOGS_WORDS } from '../text/index.ts';
import { eventText, recordingOf } from '../view/index.ts';
import { Analysis } from './analysis.ts';

const { en } = LOGS_WORDS;

export async function example(name) {
  const analysis = new Analysis();
  const blob = new Blob([readFileSync(new URL(`../examples/${name}.zip`, import.meta.url))]);
  const report = await analysis.read([{ path: 'example.zip', blob }], '', Date.UTC(2027, 0) * 1_000, () => undefined);
  const events = report.events.map((event) => eventText(en, event));
  const steps = recordingOf(en, report, analysis.frames(0)).frames.map(({ told }) => told);
  return { report, events, steps };
}
