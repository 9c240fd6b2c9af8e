/** Runs one bundled benchmark in a fresh process and sends its figures to runner.ts. */
import { pathToFileURL } from 'node:url';

const [bundle, context] = process.argv.slice(2);
process.setSourceMapsEnabled(true);
const { benchmark } = await import(pathToFileURL(bundle).href);
process.send(await benchmark(JSON.parse(context)), () => process.exit(0));
