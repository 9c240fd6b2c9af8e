/** The rows of the list of scenes. Neighbouring scenes that only commit writes share a row. */
import type { FrameNumber, Point } from '#sim';
import type { NarratedRun } from '../step/run.ts';
import { hasOutcomes } from '../summary/summary.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { commandsText } from './commands/commands-text.ts';
import { type CommandScene, commandScenesOf } from './range/command-scenes.ts';
import type { Outcome } from './range/outcome.ts';
import { sceneOutcome } from './range/scene-outcome.ts';
import { subjectOf } from './subject.ts';
import { newsOf } from './tell.ts';
import { keyStepText, type SceneText, sceneText } from './words/outcome-text.ts';

const MOST_COMMANDS = 12;

export interface SceneRow {
  readonly first: CommandScene;
  readonly last: CommandScene;
  /** Undefined until the last scene has settled. */
  readonly step: FrameNumber | undefined;
  readonly commands: string;
  /** Undefined if the user has not reached the scene, or if its kind of cluster has nothing to say about it. */
  readonly result: SceneText | undefined;
  readonly points: readonly Point[];
}

interface Span extends Pick<SceneRow, 'step'> {
  readonly scenes: readonly CommandScene[];
  readonly outcome: Outcome | undefined;
  readonly onlyCommits: boolean;
}

/** `scenes` are consecutive. Only those that stand at or before the step `reached` get their results. It stops after `most` rows. */
export function sceneRows(
  run: NarratedRun,
  scenes: readonly CommandScene[],
  reached: FrameNumber,
  text: Catalogue,
  most: number = scenes.length,
): readonly SceneRow[] {
  const spans: Span[] = [];
  for (const scene of scenes) {
    if (spans.length >= most) break;
    const span = spanOf(run, scene, reached);
    const previous = span.onlyCommits && spans.at(-1)?.onlyCommits ? spans.pop() : undefined;
    if (previous?.outcome === undefined || span.outcome === undefined) spans.push(span);
    else {
      const { from, previousStep } = previous.outcome;
      spans.push({ ...span, scenes: [...previous.scenes, scene], outcome: { ...span.outcome, from, previousStep } });
    }
  }
  return spans.map((span) => rowOf(run, span, reached, text));
}

function spanOf(run: NarratedRun, scene: CommandScene, reached: FrameNumber): Span {
  const step = commandScenesOf(run)?.stepOf(scene);
  const isTold = step !== undefined && step <= reached && hasOutcomes(run.setup());
  const outcome = isTold ? sceneOutcome(run, scene, step) : undefined;
  return { scenes: [scene], step, outcome, onlyCommits: outcome !== undefined && onlyCommits(run, scene, outcome) };
}

function onlyCommits(run: NarratedRun, { commands }: CommandScene, outcome: Outcome): boolean {
  const { groups, winner, deposed, summary } = newsOf(run, outcome);
  const onlyWrites = commands.every(({ command }) => command.type === 'request' && command.op.type !== 'get');
  return onlyWrites && groups.every(({ status }) => status === 'done') && (winner ?? deposed ?? summary.violations[0]) === undefined;
}

function rowOf(run: NarratedRun, { scenes, step, outcome }: Span, reached: FrameNumber, text: Catalogue): SceneRow {
  const first = scenes[0] as CommandScene;
  const isOfEtcd = run.setup().etcd && step !== undefined && step <= reached;
  const commands = scenes.flatMap((scene) => scene.commands);
  const { nodes = [], entries = [] } = (outcome && subjectOf(run, outcome).subject) ?? {};
  return {
    first,
    last: scenes.at(-1) as CommandScene,
    step,
    commands: commandsText(run, commands, text, scenes.length === 1 ? MOST_COMMANDS : undefined),
    result: isOfEtcd ? keyStepText(run, first.start - 1, step, text) : outcome && sceneText(run, outcome, text),
    points: [...nodes, ...entries.map(({ node, index }) => ({ entry: index, at: node }))],
  };
}
