/** Finds the subjects of a scene, and checks that they are visible. */

import type { FileRun, LessonStep } from '#scenario';
import { entryAt, regionFrame } from '#sim';
import { marksOf, pointsAt, type Step } from '#view/step';
import { INSET_OF_LOGS } from './messages.testkit.ts';

export interface Subject {
  readonly name: string;
  readonly selector: string;
  /** The element must contain this text. */
  readonly text?: string;
}

/** Returns the numbers after a word, as in "nodes 1, 2 and 5". */
function numbersAfter(word: string, text: string): number[] {
  const lists = [...text.matchAll(new RegExp(`\\b(?:${word}) (\\d+(?:(?:, | and | to )\\d+)*)`, 'gi'))];
  return [...new Set(lists.flatMap(([, list]) => list.split(/\D+/).map(Number)))];
}

/** Returns the nodes, log indexes and regions that a scene's text or view names, and the command typed last before it. */
export function subjectsOf(run: FileRun, scene: LessonStep, at: number, hidden: readonly string[] = []): Subject[] {
  const whole = run.frames[at];
  const frame = regionFrame(whole, scene.region ?? 1);
  const text = `${scene.name}. ${scene.note}`;
  const view = scene.inside === undefined ? scene.view?.name : 'inside';
  const nodes = numbersAfter('nodes?', text).filter((id) => id <= frame.nodes.length);
  const indexes = [...numbersAfter('entry|entries|index', text), ...(view === 'logs' && scene.view.target ? [scene.view.target] : [])];
  const inLogs = (index) => frame.nodes.some(({ log }) => entryAt(log, index) !== undefined);
  const regions = numbersAfter('regions?', text).filter((region) => region <= (whole.regions?.length ?? 0));
  const typed = run.frames.slice(0, at + 1).findLast(({ event }) => event.type === 'command' && event.command.type === 'run');
  const nodeSelector = (id: number): string => {
    if (view === 'inside') return `[data-inside-node="${id}"]`;
    if (view?.startsWith('figure')) return `[data-figure-node="${id}"]`;
    const onRing = `[data-mark="node"][data-node="${id}"]`;
    if (view === 'space-time') return `${onRing}, [data-mark="lane"][data-node="${id}"] > rect`;
    const rowHeader = `[data-of="${id}"] [role="rowheader"]`;
    if (hidden.includes('ring')) return `${onRing}, ${rowHeader}`;
    if (view === 'regions') return `${onRing}, [data-node-column="${id}"], ${rowHeader}`;
    return `${onRing}, ${INSET_OF_LOGS} ${rowHeader}`;
  };
  return [
    ...nodes.map((id) => ({ name: `node ${id}`, selector: nodeSelector(id) })),
    ...(hidden.includes('logs') || view === 'inside' || view === 'regions' ? [] : indexes.filter(inLogs)).map((index) => ({
      name: `index ${index}`,
      selector: `[role="gridcell"][data-index="${index}"], [data-record-index="${index}"]`,
    })),
    ...(view === 'regions' ? regions : []).map((region) => ({
      name: `region ${region}`,
      selector: `[data-part="main-view"] [data-region="${region}"]`,
    })),
    ...(view === 'etcd' && typed
      ? [{ name: 'the last command', selector: '[data-command]', text: typed.event.command.line.split('\n')[0] }]
      : []),
    ...((view === 'etcd' || view === 'disk') && pointsAt(scene, 'messages')
      ? [{ name: 'the cluster', selector: '[data-mark="node"]' }]
      : []),
    ...(view ? [{ name: `the ${view} view`, selector: `[data-part="stage"][data-view="${view}"]` }] : []),
  ];
}

/** Returns a line for each subject of which no element is wholly in sight. */
export function hiddenSubjects(subjects: readonly Subject[]): string[] {
  const isInSight = (element) => {
    const isNode = element.matches('[data-mark="node"], g[data-figure-node]');
    // A node's box includes its words, so its halo is measured instead. Of wrapped text, the first line is measured.
    const { left, top, width, height } = (isNode ? element.firstElementChild : element).getClientRects()[0] ?? new DOMRect();
    const hitAt = (x, y) => document.elementsFromPoint(left + width * x, top + height * y);
    if (isNode) return width > 8 && hitAt(0.5, 0.5)[0]?.closest('svg') === element.closest('svg');
    // A group is hit only through its shapes.
    if (element.matches('[data-mark="client"]')) return element.contains(hitAt(0.5, 0.5)[0]);
    const isUnderHeader = (stack) =>
      stack.slice(0, stack.indexOf(element)).some((each) => !element.contains(each) && getComputedStyle(each).position === 'sticky');
    return [hitAt(0.2, 0.25), hitAt(0.8, 0.75)].every((stack) => stack.includes(element) && !isUnderHeader(stack));
  };
  return subjects
    .filter(
      ({ selector, text = '' }) =>
        ![...document.querySelectorAll(selector)].some((each) => each.textContent.includes(text) && isInSight(each)),
    )
    .map(({ name }) => `${name} is not visible`);
}

/** Returns what the step's description marks, so that a mark that is not drawn at all fails too. */
export function markedSubjects({ marks }: Step): Subject[] {
  const inRow = (node: number, name: string, selector: string): Subject => ({
    name: `${name} of node ${node}`,
    selector: `[data-of="${node}"] ${selector}`,
  });
  const [copies] = marksOf(marks, 'tally').filter(({ majority }) => majority.of === 'copies');
  return [
    ...marksOf(marks, 'halo').map(({ node }) => ({ name: `node ${node}`, selector: `[data-mark="node"][data-node="${node}"]` })),
    ...marksOf(marks, 'cell').map(({ node, index }) =>
      inRow(node, `entry ${index}`, `[data-index="${index}"][data-subject="true"]:not([data-folded="true"])`),
    ),
    ...marksOf(marks, 'lost').flatMap(({ node, entries }) =>
      entries.map(({ index }) => inRow(node, `lost entry ${index}`, `[data-lost="${index}"]`)),
    ),
    ...marksOf(marks, 'tag')
      .filter(({ column }) => column !== 'state')
      .map(({ node, column }) => inRow(node, `the ${column} tag`, `[data-column="${column}"]`)),
    ...(copies ? [{ name: 'the tally of copies', selector: `[data-copies-of="${copies.majority.index}"] rect` }] : []),
  ];
}
