/** A step of `npm run check`: prints every CSS class that is used but not defined. */

import { readdirSync, readFileSync } from 'node:fs';
import { undefinedClasses } from './css-classes.ts';

const paths = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((path) => /(?<!\.test)\.(tsx?|css)$/.test(path))
  .map((path) => `src/${path.replaceAll('\\', '/')}`);
const complaints = undefinedClasses(new Map(paths.map((path) => [path, readFileSync(path, 'utf8')])));
for (const complaint of complaints) console.error(complaint);
process.exitCode = complaints.length > 0 ? 1 : 0;
