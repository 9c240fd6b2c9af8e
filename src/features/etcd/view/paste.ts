/** Converts pasted text into input for the terminal. */

/** Removes the `$ ` prompts of pasted lines. `# ` stays: it may be root's prompt, but in a guide it starts a comment. */
export function withoutPrompt(pasted: string): string {
  return pasted.replace(/\r\n?/g, '\n').replace(/^\$ /gm, '');
}

const YAML_LINE = /^(?:- |---$|[\w./-]+:(?: |$))/;

/** Turns the `command:` list of a pasted etcd manifest into a command line. Any other text only loses its prompts. */
export function pastedCommand(pasted: string): string {
  const text = withoutPrompt(pasted);
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^(?:#|args:$|$)/.test(line));
  const items = lines.map((line) => /^- +(["']?)(.*?)\1(?: +#.*)?$/.exec(line)?.[2]);
  const start = items.findIndex((item = '') => /^(?:\/\S*\/)?etcd$/.test(item));
  if (start < 0 || !lines.every((line) => YAML_LINE.test(line))) return text;
  const end = items.indexOf(undefined, start);
  const args = items.slice(start + 1, end < 0 ? undefined : end);
  return ['etcd', ...args.map((arg = '') => (/^[\w=:/.,@-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`))].join(' \\\n  ');
}
