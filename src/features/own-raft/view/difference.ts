/** Finds the call in which a changed program first decides differently from the paper's, and makes the scenes of its run. */
import type { Frame } from '#sim';
import { Host } from '../core/adapter/host.ts';
import { type OutputContext, readOutput } from '../core/adapter/output.ts';
import { diffOfChange } from '../core/paper/diff.ts';
import { Raft } from '../core/paper/raft.ts';
import { Raft as RaftWithSnapshots } from '../core/paper/raft-with-snapshots.ts';
import { type CallSummary, summarizeCall } from './call-summary.ts';
import { type OwnCatalogue, type Verdict, verdictText } from './verdict-text.ts';

export interface Difference {
  readonly frame: Frame;
  readonly node: number;
  readonly original: CallSummary;
  readonly changed: CallSummary;
}

interface Scene {
  readonly frame: number;
  readonly name: string;
  readonly note: string;
}

/** The most differences of one call that are put into sentences, and the most elections that get a scene. */
const MOST_TOLD = 3;
const MOST_ELECTIONS = 12;
/** The most characters of a change that a slide quotes. */
const LONGEST_QUOTE = 240;

/** Gives each call to the unchanged program too. Up to the first difference both have had the same calls, so they are in the same state. */
export function firstDifference(frames: readonly Frame[]): Difference | undefined {
  const twins = new Map<number, { readonly host: Host } & Pick<OutputContext, 'peers' | 'saved'>>();
  const contents = new Map<string, OutputContext['saved']['entries']>();
  for (const frame of frames) {
    if (frame.event.type === 'origin') continue;
    const { node } = frame.event;
    for (const call of frame.handled ?? []) {
      const { input, before } = call;
      // Every snapshot begins in a call of onSnapshot, or in given logs.
      const made = input.type === 'snapshot' ? input : before.snapshot;
      if (made !== undefined) contents.set(made.data, before.entries.slice(0, made.index));
      const twin =
        input.type === 'start'
          ? { host: new Host(input.snapshots ? RaftWithSnapshots : Raft), peers: input.peers, saved: before }
          : twins.get(node);
      if (twin === undefined) return undefined;
      const line = twin.host.answer(JSON.stringify({ node, ...input }));
      const output = readOutput(line, { ...twin, input, before, contents });
      if (output.problem !== undefined) return undefined;
      twins.set(node, { ...twin, saved: output.saved });
      if (line === call.line) continue;
      const [original, changed] = [summarizeCall({ ...call, ...output, problem: undefined, timers: [] }), summarizeCall(call)];
      if (decisionOf(original) !== decisionOf(changed)) return { frame, node, original, changed };
    }
  }
  return undefined;
}

/** Prints and the order of effects are no decisions. */
function decisionOf({ result, state, effects }: CallSummary): string {
  return JSON.stringify([result, state, [...new Set(effects)].sort()]);
}

/** Where the change acts, and both decisions. */
export function differenceText({ own }: OwnCatalogue, { frame, node, original, changed }: Difference): readonly string[] {
  const words = own.paper.difference;
  const title = words.title(node, changed.handler, frame.number);
  const figure = changed.handler.includes('Snapshot') ? 13 : 2;
  if (changed.state.some(({ after }) => after === undefined)) return [title, words.throws(figure)];
  const values = [
    ...(original.result === changed.result ? [] : [words.value('reply', original.result ?? '', changed.result ?? '', figure)]),
    ...original.state.flatMap(({ field, after }) => {
      const other = changed.state.find((row) => row.field === field)?.after;
      return after && other && after !== other ? [words.value(field, after, other, figure)] : [];
    }),
  ];
  const effects = [
    ...original.effects
      .filter((effect) => !changed.effects.includes(effect))
      .slice(0, 1)
      .map((effect) => words.onlyOriginal(effect, figure)),
    ...changed.effects
      .filter((effect) => !original.effects.includes(effect))
      .slice(0, 1)
      .map(words.onlyChanged),
  ];
  return [title, ...(values.length > 0 ? values : effects).slice(0, MOST_TOLD)];
}

/** Quotes a short change, and counts the lines of a longer one. */
export function noteOfChange({ own }: OwnCatalogue, source: string): string {
  const { scenes: words } = own.paper;
  const diff = diffOfChange(source);
  const quoted = diff.map(({ sign, text }) => (sign === '-' ? words.removed : words.added)(text)).join(' ');
  return quoted.length <= LONGEST_QUOTE ? quoted : words.lines(diff.length);
}

/** A scene for each election, for the first difference, and for the failure. `opening` introduces the change once the nodes have started. */
export function scenesOfChange(
  text: OwnCatalogue,
  frames: readonly Frame[],
  verdict: Verdict,
  opening?: Omit<Scene, 'frame'>,
): readonly Scene[] {
  const { scenes: words } = text.own.paper;
  const elections = frames.flatMap(({ number, facts }) =>
    facts.flatMap((fact) => (fact.type === 'BecameLeader' ? [{ frame: number, name: words.elected(fact.node, fact.term), note: '' }] : [])),
  );
  const difference = firstDifference(frames);
  const last = frames[verdict.frame];
  const failure = last && verdictText(text, verdict, last, true);
  const started = Math.max(0, frames.findIndex(({ event }) => event.type !== 'origin' && event.type !== 'boot') - 1);
  return [
    ...(opening ? [{ ...opening, frame: started }] : []),
    ...(difference ? [{ frame: difference.frame.number, name: words.difference, note: differenceText(text, difference).join(' ') }] : []),
    ...(failure ? [{ frame: verdict.frame, name: failure.title, note: failure.rule }] : []),
    ...elections.filter(({ frame }) => frame !== verdict.frame && frame !== difference?.frame.number).slice(-MOST_ELECTIONS),
  ].sort((a, b) => a.frame - b.frame);
}
