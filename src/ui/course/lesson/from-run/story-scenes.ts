import { type Bookmark, NOTE_LENGTH } from '#scenario';
import type { Command } from '#sim';
import { consequenceText, optionsAtWork, type RowStory, type SceneText } from '#view/narrator';
import { commandSentences, type Premise, premisesAt, sharedPremises, stateSentences } from '#view/narrator/commands';
import { isPlainWrite, type NarratedRun } from '#view/step';
import type { Catalogue } from '#view/text';
import { withinLimits } from '../../../playback/narration/scenes/lesson-source.ts';
import { optionSentences, withElection } from './background.ts';

/** Set-ups and consequences are added only while a lesson has fewer slides than this. Its opening is always added. */
const SLIDES = 10;

interface Opening {
  /** The user's own title, or empty. */
  readonly title: string;
  readonly question: string;
  /** The heading if neither the title nor a command fits. */
  readonly fallback: string;
  /** The sentences about the cluster's options, which follow those about its state. Where the note is full, the first ones are left out. */
  readonly options: readonly string[];
  /** In a comparison, what holds in the other run. The slide shows both, so it says only what they share. */
  readonly otherPremises?: readonly Premise[];
}

/** A name that does not fit would be moved to the note. */
export function fitsHeading(name: string): boolean {
  return name !== '' && withinLimits({ name, note: '' }).note === '';
}

/** Returns a heading that fits, and the rest of the headline, with which the note goes on. */
function headingOf({ headline, halves = [] }: SceneText, short: string = ''): readonly string[] | undefined {
  return [[headline], halves, [short]].find(([heading = '']) => fitsHeading(heading));
}

export function setUpScene(run: NarratedRun, { setUp, end, given }: RowStory, opening: Opening, text: Catalogue): Bookmark {
  const frame = setUp ?? end;
  const told = commandSentences(run, given, text);
  const premises = premisesAt(run, frame, given);
  const state = stateSentences(run, frame, text, sharedPremises(premises, opening.otherPremises ?? premises));
  const [first = '', ...others] = told;
  // The heading takes the first command, so that the note continues in the order of the commands.
  const takesCommand = opening.title === '' && fitsHeading(first);
  const name = takesCommand ? first : opening.title || opening.fallback;
  const parts = takesCommand ? [...others, ...state] : [...state, ...told];
  const notes = opening.options.map((_, first) => text.screen.sentences([...parts, ...opening.options.slice(first)]));
  const note = notes.find(({ length }) => length + opening.question.length < NOTE_LENGTH) ?? text.screen.sentences(parts);
  // Otherwise the stage would mark only what the last command did.
  const points = [...new Set(given.flatMap(({ command }) => ('node' in command ? command.node : [])))];
  return {
    frame,
    ...withinLimits({ name, note }, opening.question),
    ...(given.length > 1 && points.length > 0 && { points }),
  };
}

function consequenceScene(run: NarratedRun, story: RowStory, text: Catalogue): Bookmark {
  const { row, consequence: frame = 0 } = story;
  const result = consequenceText(run, story, text);
  const [name = '', ...rest] = headingOf(result, result.shortHeadline) ?? [text.situation.situation, result.headline];
  const note = text.screen.sentences([...rest, withElection(run, row.first.start, frame, result.reason ?? '', text)]);
  return { frame, ...withinLimits({ name, note }) };
}

function isNamedByResult(command: Command): boolean {
  if (command.type === 'conf-change') return command.changes.length === 1;
  return command.type === 'snapshot' || command.type === 'lose-disk' || (command.type === 'request' && isPlainWrite(command.op));
}

function outcomeScene(run: NarratedRun, { row, end, given, later }: RowStory, hasSetUp: boolean, text: Catalogue): Bookmark {
  const { result, points } = row;
  const untold = hasSetUp ? later : [...given, ...later];
  const areNamed = result !== undefined && untold.every(({ command }) => isNamedByResult(command));
  const told = areNamed ? [] : commandSentences(run, untold, text);
  const commands =
    hasSetUp && result !== undefined ? told.map((sentence, at) => (at === 0 ? text.situation.later(sentence) : sentence)) : told;
  // A note that held only the command would put the cause after its effect.
  const isBare = !hasSetUp && told.length === 1 && fitsHeading(told[0] ?? '') && (result?.reason ?? result?.furtherNews) === undefined;
  const heading = result && !isBare ? headingOf(result) : undefined;
  // Without a heading of its own, the slide is headed by its first command.
  const fallback = !hasSetUp && fitsHeading(told[0] ?? '') ? [] : [text.situation[result ? 'result' : 'situation']];
  const [name = '', ...rest] = heading ? [heading[0], ...commands, ...heading.slice(1)] : [...fallback, ...commands, result?.headline];
  const parts = [...rest, result?.reason, result?.furtherNews].filter((part) => part !== undefined);
  const note = result === undefined && parts.length === 0 && untold.length === 0 ? stateSentences(run, end, text) : parts;
  return { frame: end, ...withinLimits({ name, note: text.screen.sentences(note) }), ...(points.length > 0 && { points }) };
}

/** `title` heads the first slide, and may be empty. It is undefined if an author's scenes open the lesson. */
export function storyScenes(run: NarratedRun, all: readonly RowStory[], title: string | undefined, text: Catalogue): readonly Bookmark[] {
  const stories = all.length > 1 && all[0]?.isPreparation ? all.slice(1) : all;
  const opens = (at: number): boolean => at === 0 && title !== undefined;
  const setUps = new Set(stories.filter(({ setUp }, at) => opens(at) && setUp !== undefined));
  const consequences = new Set<RowStory>();
  const hasRoom = (): boolean => stories.length + setUps.size + consequences.size < SLIDES;
  // A run usually builds up to its last commands, so these get their slides first.
  for (const story of stories.toReversed()) if (story.isOpen && story.setUp !== undefined && hasRoom()) setUps.add(story);
  for (const story of stories.toReversed()) if (setUps.has(story) && story.consequence !== undefined && hasRoom()) consequences.add(story);
  const { question, start, situation } = text.situation;
  const openingOf = (at: number): Opening => ({
    title: (opens(at) && title) || '',
    options: opens(at) ? optionSentences([{ ...run.setup(), ...optionsAtWork(run, stories.at(-1)?.end ?? 0) }], text) : [],
    question,
    fallback: at === 0 ? start : situation,
  });
  const scenes = stories.flatMap((story, at) => [
    ...(setUps.has(story) ? [setUpScene(run, story, openingOf(at), text)] : []),
    ...(consequences.has(story) ? [consequenceScene(run, story, text)] : []),
    outcomeScene(run, story, setUps.has(story), text),
  ]);
  // If the first outcome stands at its commands, there is no set-up that the title could head.
  const [first] = scenes;
  if (!title || first === undefined || stories[0]?.setUp !== undefined) return scenes;
  const note = text.screen.sentences([text.summary.headline.sentence([first.name]), first.note ?? '']);
  return scenes.with(0, { ...first, ...withinLimits({ name: title, note }) });
}
