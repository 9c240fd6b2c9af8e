/** Turns an outline back into text, and writes the lines of its scenes. */
import type { ClusterSetup, GivenLogs } from '#sim';
import { writeOption } from '../file/cluster.ts';
import { type Defaults, defaultsOf, type Omission, omissionsOf, omittedLines } from '../file/omitted-options.ts';
import { freeText, viewWords } from '../file/print.ts';
import { readScenarioFile } from '../file/read.ts';
import { colonIn } from '../file/source-line.ts';
import { tidyLine } from '../file/tidy.ts';
import { withOwnDefaults } from '../file/versus.ts';
import { printLogs } from '../given/rows.ts';
import { plainOf } from '../plain-text.ts';
import { formatView } from '../stage-view.ts';
import { linesOf, type Outline, type QuestionText, type Row, type Scene } from './outline.ts';

const clean = (text: string): string => plainOf(text, ' ').trim();
const quoted = (text: string): string => JSON.stringify(clean(text));
const afterColon = (text: string): string => (clean(text) === '' ? '' : `: ${freeText(clean(text))}`);

export function sceneWords({ name, note }: Pick<Scene, 'name' | 'note'>, keyword = 'scene'): string {
  return `${keyword} ${quoted(name)}${afterColon(note)}`;
}

export function questionLines({ text, keepsText, condition, choices }: QuestionText): readonly string[] {
  const ask = `ask ${keepsText ? 'with text ' : ''}${quoted(text)}${condition === undefined ? '' : `: ${condition}`}`;
  const nameOf = (choice: string): string => (condition === undefined ? `${quoted(choice)} ` : '');
  return [ask, ...choices.map((choice) => `choice ${nameOf(choice.text)}${choice.rule}${afterColon(choice.reply)}`)];
}

/** Splits the line of a step into its indentation and moment, its action, and its comment. */
export function partsOf({ text, step }: Row): { readonly prefix: string; readonly action: string; readonly comment: string } {
  const tidied = tidyLine(text).trimEnd();
  const momentEnd = step === undefined || !/^(?:at|after|past|step|when|unless)\b/.test(step.text) ? 0 : colonIn(tidied) + 1;
  const start = momentEnd + (/^\s*(?:- +)?/.exec(tidied.slice(momentEnd))?.[0].length ?? 0);
  return { prefix: text.slice(0, start), action: tidied.slice(start), comment: text.slice(tidied.length) };
}

const indentationOf = (line: string): string => /^\s*/.exec(line)?.[0] ?? '';

function keyIndex(lines: readonly string[], key: string): number {
  const margin = indentationOf(lines.find((line) => tidyLine(line).trim() !== '') ?? '').length;
  return lines.findIndex((line) => indentationOf(line).length <= margin && tidyLine(line).trim().split(/\s*:/)[0] === key);
}

/** Adds an empty section at the end, unless the text has it. Returns its index and the indentation of its lines. */
function sectionIn(lines: string[], key: string): { readonly index: number; readonly indentation: string } {
  const margin = indentationOf(lines.find((line) => tidyLine(line).trim() !== '') ?? '');
  if (keyIndex(lines, key) < 0) {
    const steps = keyIndex(lines, 'steps');
    lines.splice(steps < 0 ? lines.findLastIndex((line) => line.trim() !== '') + 1 : steps, 0, `${margin}${key}:`);
  }
  return { index: keyIndex(lines, key), indentation: `${margin}  ` };
}

/** Returns the rows with a `steps:` line, and the index after the last step. */
export function withStepsSection(rows: readonly Row[]): { readonly rows: readonly Row[]; readonly start: number; readonly end: number } {
  const lines = rows.map(({ text }) => text);
  const { index } = sectionIn(lines, 'steps');
  const all = lines.length === rows.length ? rows : rows.toSpliced(index, 0, { text: lines[index] ?? '', role: 'other' });
  return {
    rows: all,
    start: index + 1,
    end:
      Math.max(
        index,
        all.findLastIndex(({ role }) => role !== 'other'),
      ) + 1,
  };
}

/**
 * A new row has no indentation yet, and a new scene no text. `view` and `region` steps apply to all later scenes, so they are added
 * wherever a scene would otherwise inherit another one than its own.
 */
export function writeOutline({ rows, scenario, openingView }: Outline): string {
  const texts = rows.map(({ text }) => text);
  const written = rows.find(({ step }) => step !== undefined);
  const indentation = written === undefined ? sectionIn([...texts], 'steps').indentation : indentationOf(written.text);
  let [view, region] = [formatView(openingView), 1];
  const lines = rows.flatMap(({ text, role, scene, step }) => {
    if (step?.action.type === 'region') region = step.action.region;
    if (role !== 'scene' || scene === undefined) return role === 'other' || /^\s/.test(text) ? [text] : [indentation + text];
    const hasView = view === formatView(scene.view) || rows.some((row) => row.role === 'view' && row.scene === scene);
    view = formatView(scene.view);
    const own = text === '' ? `${indentation}step ${scene.frame}: ${sceneWords(scene)}` : text;
    const inRegion = scene.region === region ? [own] : [`${indentation}region ${scene.region}`, own, `${indentation}region ${region}`];
    return hasView ? inRegion : [`${indentation}view ${viewWords(scene.view)}`, ...inRegion];
  });
  return withCluster(`${lines.join('\n').trimEnd()}\n`, scenario.cluster);
}

/**
 * Some defaults depend on the kind of file, which an edit can change: a first question makes it a lesson, for example. Writes out the
 * options that would then change, and those that the text omits.
 */
function withCluster(edited: string, cluster: ClusterSetup): string {
  const read = readScenarioFile(edited);
  if (!read.ok) return edited;
  const source = withInlineOptions(edited, [read.file.versusUnstated ?? []].flat(), 'earlier');
  const actual: Readonly<Record<string, unknown>> = { ...read.file.cluster };
  const differing = Object.entries(cluster).filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(actual[key]));
  const unstated = (read.file.unstated?.options ?? []).map((key): [string, unknown] => [key, cluster[key] ?? false]);
  const changed = [...new Map([...differing, ...unstated])];
  return withClusterLines(
    source,
    changed.map(([key, value]) => `${key}: ${writeOption(key, value)}`),
  );
}

function withClusterLines(source: string, added: readonly string[]): string {
  if (added.length === 0) return source;
  const lines = linesOf(source);
  const { index, indentation } = sectionIn(lines, 'cluster');
  return lines.toSpliced(index + 1, 0, ...added.map((line) => indentation + line)).join('\n');
}

/** Adds the omitted options of variants and comparisons to their lines, before any comment. */
function withInlineOptions(source: string, omissions: readonly Omission[], defaults: Defaults): string {
  if (omissions.length === 0) return source;
  const lines = linesOf(source);
  for (const omission of omissions) {
    const line = lines[omission.line - 1] ?? '';
    const code = tidyLine(line).trimEnd();
    const separator = /[:;]$/.test(code) ? ' ' : '; ';
    lines[omission.line - 1] =
      line.slice(0, code.length) + separator + omittedLines(omission, defaults).join('; ') + line.slice(code.length);
  }
  return lines.join('\n');
}

/** Writes out the options that a stored text omits. A text that omits none, or cannot be read, is returned unchanged. */
export function withOmittedOptions(source: string, defaults: Defaults): string {
  const read = readScenarioFile(source);
  if (!read.ok) return source;
  const { versus, cluster, unstated, versusUnstated } = read.file;
  const { inline = [], shared = [] } = Object.groupBy(omissionsOf(read.file), ({ isInline }) => (isInline ? 'inline' : 'shared'));
  const lines = new Set(shared.flatMap((omission) => omittedLines(omission, defaults)));
  const stated = withClusterLines(withInlineOptions(source, inline, defaults), [...lines]);
  if (versus === undefined || versusUnstated !== undefined || defaults === 'earlier' || !unstated?.options.includes('faithful'))
    return stated;
  // The second run inherits the new option, which its own program may not have.
  const own = withOwnDefaults(versus, { ...cluster, faithful: true });
  return own === versus ? stated : withVersus(stated, own);
}

/** Returns a loose file as a text that has the same runs once it is stored. An omission that its author must settle stays. */
export function asStoredText(source: string): string {
  const [loose, stored] = [readScenarioFile(source, 'loose'), readScenarioFile(source, 'stored')];
  if (!loose.ok) return source;
  const { versus } = loose.file;
  const compared = versus === undefined || (stored.ok && stored.file.versus === versus) ? source : withVersus(source, versus);
  return defaultsOf(loose.file) === 'real' ? withOmittedOptions(compared, 'real') : compared;
}

/** Sets a key of the head. A new one goes after the title. */
function withKey(source: string, key: string, value: string): string {
  const lines = linesOf(source);
  const [index, name] = [keyIndex(lines, key), keyIndex(lines, 'scenario')];
  const line = `${indentationOf(lines[index < 0 ? name : index] ?? '')}${key}: ${value}`;
  return (index < 0 ? lines.toSpliced(name + 1, 0, line) : lines.with(index, line)).join('\n');
}

/** Sets the title, on the `title:` line if there is one and on the `scenario:` line otherwise. */
export function withTitle(source: string, title: string): string {
  return withKey(source, keyIndex(linesOf(source), 'title') < 0 ? 'scenario' : 'title', freeText(clean(title)));
}

export function withSeed(source: string, seed: number): string {
  return withKey(source, 'seed', `${seed}`);
}

/** Null removes the comparison. */
export function withVersus(source: string, versus: string | null): string {
  if (versus !== null) return withKey(source, 'versus', versus);
  const lines = linesOf(source);
  return lines.filter((_, index) => index !== keyIndex(lines, 'versus')).join('\n');
}

/** Replaces the rows of the `logs:` section, and keeps its comments. The rows also decide the number of voters. */
export function withLogs(source: string, logs: GivenLogs): string {
  const lines = linesOf(source).map((line) => line.replace(/^(\s+voters:\s*)\d+/, `$1${logs.length}`));
  const { index, indentation } = sectionIn(lines, 'logs');
  const code = (line: string): string => tidyLine(line).trimEnd();
  const next = lines.findIndex(
    (line, at) => at > index && code(line) !== '' && indentationOf(line).length <= indentationOf(lines[index] ?? '').length,
  );
  const end = lines.findLastIndex((line, at) => at >= index && (next < 0 || at < next) && code(line) !== '') + 1;
  const rows = printLogs(logs).map((row) => indentation + row);
  const replaced = lines.slice(index + 1, end).flatMap((line) => {
    if (code(line) === '') return [line];
    return rows.splice(0, 1).map((row) => row + line.slice(code(line).length));
  });
  return lines.toSpliced(index + 1, end - index - 1, ...replaced, ...rows).join('\n');
}
