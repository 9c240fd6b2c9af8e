/** Tells the rows of a run as a short story: set-up, first consequence and outcome. */
import { capitalized } from '#common';
import { BOOKMARK_LENGTH, type Bookmark, NOTE_LENGTH } from '#scenario';
import { consequenceText, type RowStory } from '#view/narrator';
import { commandSentences, stateSentences } from '#view/narrator/commands';
import { isPlainWrite, type NarratedRun } from '#view/step';
import type { Catalogue } from '#view/text';
import { type SlideText, withinLimits } from '../../playback/narration/scenes/lesson-source.ts';
import { optionSentences, withElection } from './background.ts';

/** Set-ups and consequences are added only while a lesson has fewer slides than this. Its opening is always added. */
const SLIDES = 10;

/** A heading, and the clause after it. */
const CLAUSES = new RegExp(`^(.{8,${BOOKMARK_LENGTH}})(?:, (?:and|but|while) |: |[，：])(.+)$`, 'u');

/** Chinese needs no subject. */
const HAS_SUBJECT = /^(?:(?:nodes?|the|an?|no|it|its) |\d|\S*=|\P{ASCII})/iu;

interface Opening {
  /** The user's own title, or empty. */
  readonly title: string;
  readonly question: string;
  /** The heading if neither the title nor a command fits. */
  readonly fallback: string;
  /** The sentences about the cluster's options, which follow those about its state. Where the note is full, the first ones are left out. */
  readonly options: readonly string[];
  /** Selects the sentences about the state that may be said. */
  readonly holds?: (sentence: string) => boolean;
}

/** A heading drops its full stop. */
export function fitsHeading(name: string): boolean {
  return name !== '' && name.replace(/[.。]$/, '').length <= BOOKMARK_LENGTH;
}

/** A heading that is too long ends before a clause. The note ends with that clause, or begins with the whole if the clause has no subject. */
export function slideText({ name, note }: SlideText, { screen }: Catalogue): SlideText {
  const [, head, rest] = fitsHeading(name) ? [] : (CLAUSES.exec(name) ?? []);
  if (head === undefined || rest === undefined) return withinLimits({ name, note });
  if (!HAS_SUBJECT.test(rest)) return withinLimits({ name: head, note: screen.sentences([name, note]) });
  // A value such as x=1 keeps its case.
  return withinLimits({ name: head, note: screen.sentences([note, /^\S*=/.test(rest) ? rest : capitalized(rest)]) });
}

/** Makes two sentences of one that has a semicolon or a colon. */
function halvesOf(sentence: string, { summary }: Catalogue): readonly string[] {
  const [, first, second] = /^(.+?)(?:[;:] |[；：])(.+)$/.exec(sentence) ?? [];
  return first === undefined || second === undefined ? [sentence] : [summary.headline.sentence([first]), capitalized(second)];
}

export function setUpScene(run: NarratedRun, { setUp, end, given }: RowStory, opening: Opening, text: Catalogue): Bookmark {
  const frame = setUp ?? end;
  const told = commandSentences(run, given, text);
  const state = stateSentences(run, frame, text, given).filter((sentence) => opening.holds?.(sentence) ?? true);
  const [first = '', ...others] = told.flatMap((sentence, at) =>
    at === 0 && !fitsHeading(sentence) ? halvesOf(sentence, text) : sentence,
  );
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
  const { name, note } = consequenceText(run, story, text);
  return { frame, ...slideText({ name, note: withElection(run, row.first.start, frame, note, text) }, text) };
}

function outcomeScene(run: NarratedRun, { row, end, given, later }: RowStory, hasSetUp: boolean, text: Catalogue): Bookmark {
  const { result, points } = row;
  const untold = hasSetUp ? later : [...given, ...later];
  // The result names the writes itself.
  const areNamed = result !== undefined && untold.every(({ command }) => command.type === 'request' && isPlainWrite(command.op));
  const told = areNamed ? [] : commandSentences(run, untold, text);
  const [name = text.situation.situation, ...rest] = result === undefined ? told : [result.headline, ...told];
  if (hasSetUp && result !== undefined && rest[0] !== undefined) rest[0] = text.situation.later(rest[0]);
  const parts = [...rest, result?.reason, result?.furtherNews].filter((part) => part !== undefined);
  const note = parts.length === 0 && untold.length === 0 ? stateSentences(run, end, text) : parts;
  return { frame: end, ...slideText({ name, note: text.screen.sentences(note) }, text), ...(points.length > 0 && { points }) };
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
    options: opens(at) ? optionSentences([run.setup()], text) : [],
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
