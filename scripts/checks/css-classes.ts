/** Finds CSS classes that the source uses but no style sheet defines. Computed names, as in `styles[kind]`, are not checked. */

import { posix } from 'node:path';

/** `files` holds the text of each script and style sheet, by a path with forward slashes. */
export function undefinedClasses(files: ReadonlyMap<string, string>): readonly string[] {
  const globalSheets = [...files].filter(([path]) => path.endsWith('.css') && !path.endsWith('.module.css'));
  const globalClasses = new Set(globalSheets.flatMap(([, css]) => classesIn(css)));
  return [...files]
    .filter(([path]) => /\.tsx?$/.test(path))
    .flatMap(([path, source]) => {
      const literals = captures(source, /className="([^"]+)"/g).flatMap((names) => names.split(' '));
      const unknown = literals.filter((name) => !globalClasses.has(name));
      return [...unknown.map((name) => `${path}: no global style sheet defines .${name}`), ...undefinedInModules(path, source, files)];
    });
}

function undefinedInModules(path: string, source: string, files: ReadonlyMap<string, string>): readonly string[] {
  return [...source.matchAll(/^import (\w+) from '(.+\.module\.css)'/gm)].flatMap(([, binding, sheet = '']) => {
    const css = files.get(posix.join(posix.dirname(path), sheet)) ?? '';
    const defined = classesIn(css.replace(/:global\([^)]*\)/g, ''));
    const used = captures(source, new RegExp(String.raw`(?<![\w./-])${binding}(?:\.(\w+)|\['([\w-]+)'\])`, 'g'));
    return used.filter((name) => !defined.includes(name)).map((name) => `${path}: ${sheet} does not define .${name}`);
  });
}

function classesIn(css: string): readonly string[] {
  const withoutCommentsAndStrings = css.replace(/\/\*.*?\*\/|"[^"]*"/gs, '');
  return captures(withoutCommentsAndStrings, /\.([a-zA-Z_][\w-]*)/g);
}

/** Returns the distinct texts that the groups of a pattern capture. Each match fills one group. */
function captures(text: string, pattern: RegExp): readonly string[] {
  return [...new Set([...text.matchAll(pattern)].map(([, ...groups]) => groups.join('')))];
}
