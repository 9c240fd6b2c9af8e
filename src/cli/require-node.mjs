/**
 * Importing this module ends the process if Node is too old. It is JavaScript, because an old Node must be able to load it.
 * An entry imports it first, and loads everything else with `import()`, because static imports are resolved before any module runs.
 */
import manifest from '#package' with { type: 'json' };

const required = Number(manifest.engines.node.replace('>=', ''));

if (Number.parseInt(process.versions.node, 10) < required) {
  console.error(`Flotilla needs Node ${required} or newer, but this is Node ${process.versions.node}. Install it from https://nodejs.org.`);
  process.exit(1);
}
