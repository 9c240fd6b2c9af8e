/** The scenes of the lesson that is made from a comparison: its set-up, and its result. It moves the session's playhead. */
import { BOOKMARKS_KEPT, type Bookmark } from '#scenario';
import { lastBoot, lastCommonFrame, type Session } from '#session';
import { type FrameNumber, followsRaft, mapPair, type Pair, SIDES, type Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import { type RowStory, rowStory, sceneRows } from '#view/narrator';
import { premisesAt, sharedPremises, stateSentences } from '#view/narrator/commands';
import { commandScenesOf } from '#view/narrator/range';
import type { NarratedRun } from '#view/step';
import { type Catalogue, sentenceOf } from '#view/text';
import { comparisonFor } from '../../../compare/controller.ts';
import { outcomeHeadline, ruleHeadline } from '../../../compare/headline.ts';
import { outcomeFrames, outcomesAt } from '../../../compare/outcomes.ts';
import { type SlideText, withinLimits } from '../../../playback/narration/scenes/lesson-source.ts';
import { highestTerm, REPETITION } from '../../../stage/skip/skip.ts';
import { comparisonState, cursorOf, type OpenComparison } from '../../../state/comparison/comparison.ts';
import { sideSettings, titleOfSettings } from '../../../state/comparison/side-titles.ts';
import { narratedRun } from '../../../state/steps/step.ts';
import { STORY_WORDS } from '../text/index.ts';
import { optionSentences } from './background.ts';
import { fitsHeading, setUpScene } from './story-scenes.ts';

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
  // A scene names a step of the first run alone. If the second is further than that step implies, the next step covers it.
  const { versusStep, bookmarks } = session.store.getState();
  if (versusStep !== null && second > open.alignment.settledPairAt(0, first)[1]) await session.runTo(first + 1);
  // The bookmarks must not crowd out the scene for which the runs are compared.
  const earlier = bookmarks.filter(({ frame }) => frame < first).slice(0, BOOKMARKS_KEPT - 1);
  const isTold = earlier.length > 0 || open.rule !== undefined;
  return [...(isTold ? earlier : setUpOf(open, first, text)), { frame: cursorOf(session), ...words }];
}

/** Returns undefined if the session has no comparison. */
export function comparedTitle(session: Session, text: Catalogue): string | undefined {
  const { open } = comparisonState.get(session);
  if (open === undefined) return undefined;
  return open.rule?.[text.language].title ?? changeTitle(open, text) ?? text.compare.slideName(...sideLabels(open, text));
}

/** Returns the side of the only run that has a changed rule. */
function changedSide({ comparison: { sessions } }: OpenComparison): Side | undefined {
  return SIDES.find((side) => !followsRaft(sessions[side].setup()) && followsRaft(sessions[side === 0 ? 1 : 0].setup()));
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
  return change === undefined ? text.situation.compared(...sideLabels(open, text)) : STORY_WORDS[text.language].changedRule(change);
}

/** Where both runs get the same commands, the set-up is that of the first open question. Otherwise it stands where their commands part. */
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
  const options = [...optionSentences([session.setup(), second.setup()], text), differenceSentence(open, text)];
  if (story !== undefined) return [{ ...setUpScene(run, story, { title, question, fallback, options, otherPremises }, text), frame }];
  const note = text.screen.sentences([
    ...stateSentences(run, frame, text, sharedPremises(premisesAt(run, frame), otherPremises)),
    ...options,
  ]);
  return [{ frame, ...withinLimits({ name: title || fallback, note }, question) }];
}

function openStory(run: NarratedRun, outcome: FrameNumber, text: Catalogue): RowStory | undefined {
  const stories = sceneRows(run, commandScenesOf(run)?.all() ?? [], outcome, text).map((row) => rowStory(run, row, outcome));
  const possible = stories.filter(({ setUp, isPreparation }, at) => setUp !== undefined && !(isPreparation && at < stories.length - 1));
  return possible.find(({ isOpen }) => isOpen) ?? possible.at(-1);
}

/** The stage has the full titles of both sides, so a slide names only what tells them apart. */
function sideLabels(open: OpenComparison, text: Catalogue): Pair<string> {
  const settings = sideSettings(text, open.versus, open.comparison.sessions);
  return mapPair(settings, (all, side) => {
    const own = all.filter(({ key }) => settings[side === 0 ? 1 : 0].every((other) => other.key !== key));
    return side === changedSide(open) ? text.situation.changed : titleOfSettings(text, own.length > 0 ? own : all, true);
  });
}

function resultText(open: OpenComparison, frames: Pair<FrameNumber>, text: Catalogue): SlideText {
  const { sentences } = text.screen;
  if (open.rule !== undefined) {
    const { text: consequence, detail } = ruleHeadline(open.rule, undefined, true, text);
    return { name: open.rule[text.language].title, note: sentences([consequence, detail]) };
  }
  const outcome = withEndings(open, frames, text);
  const labels = sideLabels(open, text);
  const { text: headline, detail } = outcomeHeadline(open, outcome, labels, text);
  if (outcome.contrast === undefined && outcome.remark?.type !== 'inconclusive') return sharedResult(outcome, labels, headline, text);
  // The second run is the one that the lecturer has changed, so its result is the news.
  if (outcome.contrast?.side === 0 && fitsHeading(detail)) return { name: detail, note: headline };
  if (fitsHeading(headline)) return { name: headline, note: detail };
  return { name: outcome.contrast === undefined ? text.compare.label : text.situation.differ, note: sentences([headline, detail]) };
}

/** The contrast names only the first difference. A slide also says how a run ends, if its picture would not match that sentence alone. */
function withEndings(open: OpenComparison, frames: Pair<FrameNumber>, text: Catalogue): ComparedOutcome {
  const outcome = outcomesAt(open, frames, text);
  const { contrast, headlines, hasViolation } = outcome;
  if (contrast === undefined) return outcome;
  const terms = mapPair(open.comparison.sessions, (session, side) => highestTerm(session.frame(frames[side])));
  const sentences = mapPair(contrast.sentences, (sentence, side) => {
    const hasMoreToSay = hasViolation[side === 0 ? 1 : 0] || terms[side] - Math.min(...terms) >= REPETITION.terms;
    const addsEnding = hasMoreToSay && !hasViolation[side] && !contrast.isHeadline[side];
    return addsEnding ? sentenceOf(text.screen.sentences([sentence.text, headlines[side].text])) : sentence;
  });
  return { ...outcome, contrast: { ...contrast, sentences } };
}

/** Says what both runs did. Their headlines can still differ in a detail, such as which node has won. */
function sharedResult({ headlines, haveSameHeadline }: ComparedOutcome, labels: Pair<string>, remark: string, text: Catalogue): SlideText {
  const { situation: words, screen, compare } = text;
  const both = words.inBoth(headlines[0].text);
  if (haveSameHeadline) {
    return fitsHeading(both) ? { name: both, note: remark } : { name: words.alike, note: screen.sentences([both, remark]) };
  }
  return {
    name: words.alike,
    note: screen.sentences([...mapPair(headlines, (each, side) => compare.inRun(labels[side], each.text)), remark]),
  };
}
