/** Loads the logs of an example incident. */
import type { Source } from '#input';
import { bundledFile, exampleId } from '#page/example-files.ts';
import { EXAMPLE_INCIDENTS, type ExampleIncident } from '../examples/names.ts';

const ARCHIVES = import.meta.glob<string>('../examples/*.zip', { query: '?url&inline', import: 'default' });

export function exampleOf(filesId: string | undefined): ExampleIncident | undefined {
  return EXAMPLE_INCIDENTS.find((name) => exampleId(name) === filesId);
}

/** Resolves to undefined if there is no such example, or if it cannot be fetched. */
export async function exampleLogs(filesId: string): Promise<readonly Source[] | undefined> {
  const archive = await ARCHIVES[`../examples/${exampleOf(filesId)}.zip`]?.().catch(() => undefined);
  return archive === undefined ? undefined : [bundledFile('example.zip', archive)];
}
