/** The scenes of the lesson that is made from a comparison: its set-up, and its result. It moves the session's playhead. */
import { BOOKMARKS_KEPT, type Bookmark } from '#scenario';
import { lastBoot, lastCommonFrame, type Session } from '#session';
import { type FrameNumber, mapPair, type Pair, type Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import { type RowStory, rowStory, sceneRows } from '#view/narrator';
import { commandSentences, premisesAt, sharedPremises, stateSentences } from '#view/narrator/commands';
import { commandScenesOf } from '#view/narrator/range';
import type { NarratedRun } from '#view/step';
import type { Catalogue } from '#view/text';
import { changedSide, sideConditions } from '../../../compare/conditions.ts';
import { comparisonFor } from '../../../compare/controller.ts';
import { caveatsOf, outcomeHeadline, ruleHeadline, statedContrast } from '../../../compare/headline.ts';
import { outcomeFrames, outcomesAt } from '../../../compare/outcomes.ts';
import { CONDITIONS } from '../../../compare/text/index.ts';
import { type SlideText, withinLimits } from '../../../playback/narration/scenes/lesson-source.ts';
import { highestTerm, REPETITION } from '../../../stage/skip/skip.ts';
import { comparisonState, cursorOf, type OpenComparison } from '../../../state/comparison/comparison.ts';
import { labelOfCommand, sideSettings, titleOfSettings } from '../../../state/comparison/side-titles.ts';
import { narratedRun } from '../../../state/steps/step.ts';
import { STORY_WORDS } from '../text/index.ts';
import { optionSentences } from './background.ts';
import { fitsHeading, setUpScene } from './story-scenes.ts';

const MOST_LATER_COMMANDS = 4;

/** The last scene is the harm or the outcomes. The scenes of a preset describe only its first run, so only bookmarks precede it. */
export async function comparedScenes(session: Session, text: Catalogue): Promise<readonly Bookmark[]> {
  const comparison = await comparisonFor(session, text);
  await session.idle();
  const { open } = comparisonState.get(session);
  if (open === undefined) return [];
  const shown = (): Pair<FrameNumber> => mapPair(comparison.sessions, cursorOf);
  const isAtHarm = comparison.harm()?.frames.join() === shown().join();
  const isAtOutcome = open.rule === undefined && outcomeFrames(comparison) !== undefined;
  if (!isAtHarm && !isAtOutcome) await comparison.showOutcome();
  const [first, second] = shown();
  const words = withinLimits(resultText(open, shown(), text));
  const { remark, contrast } = outcomesAt(open, shown(), text);
  // The set-up names an obstacle only if the result is about it, and never the commands after it.
  const end = remark?.type === 'inconclusive' ? remark.before[0] + Number(contrast === undefined) : first;
  // A scene names a step of the first run alone. If the second is further than that step implies, the next step covers it.
  const { versusStep, bookmarks } = session.store.getState();
  if (versusStep !== null && second > open.alignment.settledPairAt(0, first)[1]) await session.runTo(first + 1);
  // The bookmarks must not crowd out the scene for which the runs are compared.
  const earlier = bookmarks.filter(({ frame }) => frame < first).slice(0, BOOKMARKS_KEPT - 1);
  const isTold = earlier.length > 0 || open.rule !== undefined;
  return [...(isTold ? earlier : setUpOf(open, end, text)), { frame: cursorOf(session), ...words }];
}

/** Returns undefined if the session has no comparison. */
export function comparedTitle(session: Session, text: Catalogue): string | undefined {
  const { open } = comparisonState.get(session);
  if (open === undefined) return undefined;
  return (
    open.rule?.[text.language].title ?? changeTitle(open, text) ?? CONDITIONS[text.language].lessonTitle(sideConditions(open, text)[1])
  );
}

/** Names the changed rule, if only one of the runs has one. */
function changeTitle(open: OpenComparison, text: Catalogue): string | undefined {
  const side = changedSide(open);
  return side === undefined
    ? undefined
    : titleOfSettings(text, sideSettings(text, open.versus, open.comparison.sessions)[side].slice(-1), false);
}

/** Says what the two runs are, which a phone cannot show side by side. */
function differenceSentence(open: OpenComparison, text: Catalogue): string {
  const change = changeTitle(open, text);
  if (change !== undefined) return STORY_WORDS[text.language].changedRule(change);
  const { versus, comparison } = open;
  const words = CONDITIONS[text.language];
  return versus.type === 'without'
    ? words.omitted(labelOfCommand(text, comparison.sessions[0], versus.position))
    : words.bothRuns(...sideConditions(open, text));
}

/** Where both runs get the same commands, the set-up is that of one of their scenes. Otherwise it stands where their commands part. */
function setUpOf(open: OpenComparison, outcome: FrameNumber, text: Catalogue): readonly Bookmark[] {
  const [session, second] = open.comparison.sessions;
  const scenario = session.scenario();
  const run = { ...narratedRun(session), scenes: [], ownCommands: { after: 0, acts: () => scenario.acts, head: () => outcome } };
  const hasSameCommands = open.versus.type === 'options';
  const story = hasSameCommands ? openStory(run, outcome, text) : undefined;
  const parting = hasSameCommands ? 0 : lastCommonFrame(scenario, second.scenario());
  const frame = Math.max(story?.setUp ?? parting, lastBoot(scenario));
  if (frame >= outcome) return [];
  const otherPremises = premisesAt(narratedRun(second), open.alignment.settledPairAt(0, frame)[1]);
  const { whichDiffers: question, twoRuns: fallback } = text.situation;
  const { title } = session.store.getState();
  const setups = [session.setup(), second.setup()];
  // An option that both runs have is not what the slide is about.
  const differing = setups.map((setup) => ({
    ...setup,
    preVote: setup.preVote && !setups.every(({ preVote }) => preVote),
    checkQuorum: setup.checkQuorum && !setups.every(({ checkQuorum }) => checkQuorum),
  }));
  const options = [
    open.versus.type === 'branch' ? '' : laterCommands(run, frame, outcome, text),
    ...optionSentences(changedSide(open) === undefined ? differing : setups, text),
  ]
    .filter(Boolean)
    .concat(differenceSentence(open, text));
  if (story !== undefined) return [{ ...setUpScene(run, story, { title, question, fallback, options, otherPremises }, text), frame }];
  const note = text.screen.sentences([
    ...stateSentences(run, frame, text, sharedPremises(premisesAt(run, frame), otherPremises)),
    ...options,
  ]);
  const asked = comparedTitle(session, text) ?? '';
  return [{ frame, ...withinLimits({ name: title || (!hasSameCommands && fitsHeading(asked) ? asked : fallback), note }, question) }];
}

/** The question is about the outcome, so it needs the commands that are still to come, unless they are too many to read. */
function laterCommands(run: NarratedRun, after: FrameNumber, outcome: FrameNumber, text: Catalogue): string {
  // Changes of the network are told scene by scene, but the writes of several scenes share a sentence.
  const groups: RowStory['given'][number][][] = [];
  for (const { commands } of commandScenesOf(run)?.all() ?? []) {
    const own = commands.filter(({ frame }) => frame > after && frame <= outcome);
    const last = own[0]?.command.type === 'request' ? groups.at(-1) : undefined;
    if (last === undefined) groups.push(own);
    else last.push(...own);
  }
  const told = groups.flatMap((commands) => commandSentences(run, commands, text));
  const [first, ...others] = told;
  if (first === undefined || told.length > MOST_LATER_COMMANDS) return '';
  // Before the first election, the slide has nothing that the commands could follow.
  const isFirst = run.frame(after).time === 0 && (run.ownCommands?.acts()[0]?.after ?? 0) >= after;
  return text.screen.sentences([isFirst ? first : text.situation.next(first), ...others]);
}

function openStory(run: NarratedRun, outcome: FrameNumber, text: Catalogue): RowStory | undefined {
  const stories = sceneRows(run, commandScenesOf(run)?.all() ?? [], outcome, text).map((row) => rowStory(run, row, outcome));
  const possible = stories.filter(({ setUp, isPreparation }, at) => setUp !== undefined && !(isPreparation && at < stories.length - 1));
  const open = possible.find(({ isOpen }) => isOpen) ?? possible.at(-1);
  // The result may be about any request, so the slide begins at an earlier one if it can still name all later commands.
  const earlier = stories.slice(0, open === undefined ? 0 : stories.indexOf(open));
  const asking = earlier.filter(({ given }) => given.some(({ command }) => command.type === 'request' || command.type === 'write-every'));
  return asking.find(({ setUp }) => setUp !== undefined && laterCommands(run, setUp, outcome, text) !== '') ?? open;
}

function resultText(open: OpenComparison, frames: Pair<FrameNumber>, text: Catalogue): SlideText {
  const { sentences } = text.screen;
  if (open.rule !== undefined) {
    const { text: consequence, detail } = ruleHeadline(open.rule, undefined, true, text);
    return { name: open.rule[text.language].title, note: sentences([consequence, detail]) };
  }
  const outcome = outcomesAt(open, frames, text);
  const { text: headline, detail } = outcomeHeadline(open, outcome, text);
  const { remark } = outcome;
  const isLate = remark?.type === 'inconclusive' && remark.lateSide !== undefined;
  const contrasted = isLate ? undefined : contrastResult(open, outcome, frames, text);
  if (contrasted !== undefined) return contrasted;
  if (remark?.type !== 'inconclusive') return sharedResult(outcome, sideConditions(open, text), headline, text);
  return fitsHeading(headline) ? { name: headline, note: detail } : { name: text.compare.label, note: sentences([headline, detail]) };
}

/** Takes the first heading that fits. The second run is the one that the lecturer has changed, so its result is the news. */
function contrastResult(open: OpenComparison, outcome: ComparedOutcome, frames: Pair<FrameNumber>, text: Catalogue): SlideText | undefined {
  const { contrast, hasViolation, sharedHeadline, headlines, remark } = outcome;
  if (contrast === undefined) return undefined;
  const { role, times, parts } = contrast;
  const { situation: words, screen } = text;
  const terms = mapPair(open.comparison.sessions, (session, side) => highestTerm(session.frame(frames[side])));
  const told = mapPair(statedContrast(contrast, sideConditions(open, text), text), (own, side) => {
    // The contrast names only the first difference, which would not explain a picture of many further terms.
    const addsEnding = terms[side] - Math.min(...terms) >= REPETITION.terms && !contrast.isHeadline[side] && !hasViolation[side];
    return addsEnding && remark === undefined && (role === 'other-time' || role === 'other-leader') ? [...own, headlines[side].text] : own;
  });
  const noteOf = (side: Side, from: number): string =>
    screen.sentences([...told[side].slice(from), ...told[side === 0 ? 1 : 0], ...caveatsOf(open, outcome, text)]);
  const ofSide = (side: Side): SlideText => ({ name: told[side][0] ?? '', note: noteOf(side, 1) });
  const ofRun = (side: Side): SlideText => ({
    name: CONDITIONS[text.language].inRun(side === 1, parts[side][0] ?? ''),
    note: noteOf(side, 1),
  });
  const over = (name: string): SlideText => ({ name, note: noteOf(contrast.side, 0) });
  const slides =
    role === 'other-violation'
      ? [ofSide(contrast.side), ofRun(contrast.side), hasViolation[0] !== hasViolation[1] && over(words.oneViolation)]
      : [
          ofSide(1),
          times && over(words.insteadOf(times.second.text, times.first)),
          ...[ofSide(0), ofRun(1), ofRun(0)],
          role === 'other-history' && sharedHeadline && over(words.otherWay),
        ];
  return slides.find((slide) => slide && fitsHeading(slide.name)) || over(words.differ);
}

/** Says what both runs did. Their headlines can still differ in a detail, such as which node has won. */
function sharedResult(
  { headlines, sharedHeadline }: ComparedOutcome,
  conditions: Pair<string>,
  remark: string,
  text: Catalogue,
): SlideText {
  const { situation: words, screen, language } = text;
  const both = sharedHeadline && words.inBoth(sharedHeadline.text);
  if (both !== undefined) return fitsHeading(both) ? { name: both, note: remark } : { name: words.alike, note: both };
  const each = mapPair(headlines, (headline, side) => CONDITIONS[language].stated(conditions[side], headline.text));
  return { name: words.alike, note: screen.sentences(each) };
}
