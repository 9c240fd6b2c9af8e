/**
 * Computes the explanations of generated questions from the run, and finds the questions that no longer fit it.
 *
 * A question's conditions say what it is about. It counts as generated while it has the generated wording, or while the scene that
 * answers it has `{explanation}` or a generated sentence, as earlier releases wrote it.
 */

import { type ClusterSetup, entryAt, type Frame, followsRaft, type GivenLogs, regionFrame } from '#sim';
import { decisionWords, ruleOf } from '../decision/sentences.ts';
import type { Ask, Question } from '../file/lesson.ts';
import type { ScenarioFile } from '../file/read.ts';
import type { FileRun, LessonStep, RunTrouble } from '../file/run-result.ts';
import { ClaimChecker, type LogsClaim } from '../given/claims.ts';
import { GIVEN_WORDS } from '../given/text/index.ts';
import { commitmentOf, conditionsOf, LOG_CHANGES, type Suggestion, suggestionsAt, wordingOf } from './suggestions.ts';
import { QUESTION_WORDS } from './text/index.ts';

/** Stands in the text of a scene for the explanation of the question that it answers. */
export const EXPLANATION = '{explanation}';

type Language = keyof typeof QUESTION_WORDS;
const LANGUAGES: readonly Language[] = ['en', 'zh'];

/** The arguments with which a sentence is turned into its pattern. */
const [FIRST, SECOND, THIRD, NAMES] = [900_001, 900_002, 900_003, '900009'];

function patternOf(sample: string): RegExp {
  const escaped = sample.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(escaped.replace(NAMES, '.{1,60}?').replace(/90000(\d)/g, '(?<n$1>\\d+)'), 'i');
}

/** A question in its run. */
interface Asked {
  readonly ask: Ask;
  readonly question: Question;
  /** The frames of the question's region, up to the one that answers it. */
  readonly frames: () => readonly Frame[];
  readonly given: GivenLogs | undefined;
  readonly algorithm: ClusterSetup['algorithm'];
  /** Whether the explanation may rely on Raft’s rules. */
  readonly keepsRules: boolean;
  /** The numbers in the condition that the kind has matched. */
  readonly numbers: readonly number[];
  /** The numbers in the question's text, unless the author has reworded it. */
  readonly stated: Readonly<Record<string, string>> | undefined;
  /** The rule of the correct choice. */
  readonly correctRule: string;
}

interface Kind {
  readonly condition: RegExp;
  readonly text?: (language: Language) => string;
  /** The generated explanations, or with `hasReasons` the verdicts with which they begin. */
  readonly sentences: (language: Language) => readonly string[];
  readonly hasReasons?: true;
  /** Returns undefined if the question does not fit the run. */
  readonly explain: (asked: Asked) => Readonly<Record<Language, string>> | undefined;
}

function explanationOf(suggestion: Suggestion | undefined, keepsRules: boolean): ReturnType<Kind['explain']> {
  const inLanguage = (language: Language): string =>
    suggestion ? wordingOf(QUESTION_WORDS[language], suggestion, keepsRules).explanation : '';
  return suggestion && { en: inLanguage('en'), zh: inLanguage('zh') };
}

/** Explains the suggestion at the question's frame whose answer is the correct choice. */
function explainSuggested(type: Suggestion['type']): Kind['explain'] {
  return ({ frames, question, correctRule, keepsRules }) => {
    const isAnswer = (suggestion: Suggestion): boolean => {
      if (suggestion.type === 'winner') return question.choices.some(({ node, isRight }) => isRight && node === suggestion.node);
      const choice =
        suggestion.type === 'log'
          ? LOG_CHANGES.indexOf(suggestion.change)
          : Number('outcome' in suggestion && suggestion.outcome !== 'granted');
      return correctRule === `if ${conditionsOf(suggestion)[choice]}`;
    };
    const found = suggestionsAt(frames(), question.frame).find((suggestion) => suggestion.type === type && isAnswer(suggestion));
    return explanationOf(found, keepsRules);
  };
}

const explainClaim = (claim: LogsClaim, { frames, given, algorithm }: Asked) =>
  new ClaimChecker().check(claim, frames().at(-1) as Frame, { given, algorithm }).reason;

const KINDS: readonly Kind[] = [
  {
    condition: /^n == leader$/,
    text: (language) => QUESTION_WORDS[language].winner.text,
    sentences: (language) => [QUESTION_WORDS[language].winner.explanation(FIRST, SECOND)],
    explain: explainSuggested('winner'),
  },
  {
    condition: /^if nodes\[(\d+)\]\.term == \d+ and nodes\[\1\]\.vote == \d+$/,
    text: (language) => QUESTION_WORDS[language].vote.text(FIRST, SECOND, THIRD),
    sentences: (language) => Object.values(QUESTION_WORDS[language].vote.explanations).map((sentence) => sentence(FIRST, SECOND)),
    explain: explainSuggested('vote'),
  },
  {
    condition: /^if termAt\((\d+), (\d+)\) == \d+ and nodes\[\1\]\.last (?:==|>) \2$/,
    text: (language) => QUESTION_WORDS[language].log.text(FIRST),
    sentences: (language) => Object.values(QUESTION_WORDS[language].log.explanations).map((sentence) => sentence(FIRST)),
    explain: explainSuggested('log'),
  },
  {
    condition: /^if nodes\[(\d+)\]\.commit >= (\d+) and termAt\(\1, \2\) == (\d+)$/,
    text: (language) => QUESTION_WORDS[language].committed.text(FIRST, SECOND, THIRD),
    sentences: (language) => [QUESTION_WORDS[language].committed.yes(FIRST), QUESTION_WORDS[language].committed.no],
    explain: ({ frames, numbers: [node = 0, index = 0, term = 0], stated, correctRule, keepsRules }) => {
      const found = commitmentOf(frames(), Number(stated?.n3 ?? node), { index, term });
      return (found?.witness === undefined) === correctRule.startsWith('if not') ? explanationOf(found, keepsRules) : undefined;
    },
  },
  {
    condition: /^if entry (\d+) on (\d+) is \w+$/,
    text: (language) => QUESTION_WORDS[language].fate(FIRST, SECOND, NAMES),
    sentences: (language) => Object.values(GIVEN_WORDS[language].fate).map((sentence) => sentence({ index: FIRST, term: SECOND })),
    hasReasons: true,
    explain: (asked) => {
      const [index = 0, node = 0] = asked.numbers;
      const log = asked.frames().at(-1)?.nodes[node - 1]?.log;
      const term = log && entryAt(log, index)?.term;
      return term === Number(asked.stated?.n2 ?? term) ? explainClaim({ type: 'entry', node, index, verdict: 'safe' }, asked) : undefined;
    },
  },
  {
    condition: /^if electable /,
    sentences: (language) => [GIVEN_WORDS[language].electable(NAMES)],
    explain: (asked) => explainClaim({ type: 'electable', nodes: [] }, asked),
  },
  {
    condition: /^if logs (?:im)?possible$/,
    sentences: (language) => [...[0, 1, FIRST].map(GIVEN_WORDS[language].possible), GIVEN_WORDS[language].impossible],
    hasReasons: true,
    explain: (asked) => explainClaim({ type: 'logs', verdict: 'possible' }, asked),
  },
];

/** Finds a generated sentence at the start of a note. */
function storedSentence({ sentences }: Kind, note: string): { readonly text: string; readonly language: Language } | undefined {
  const found = LANGUAGES.flatMap((language) => sentences(language).map((sample) => ({ language, match: patternOf(sample).exec(note) })));
  const { language, match } = found.find((each) => each.match?.index === 0) ?? {};
  return language && match ? { text: match[0], language } : undefined;
}

/** Returns the note of the answering scene, and whether the question fits. Undefined for a question that is the author's own. */
function review(
  asked: Omit<Asked, 'numbers' | 'stated' | 'correctRule'>,
  note: string,
  language: Language,
): { readonly note: string; readonly fits: boolean } | undefined {
  const { ask, question } = asked;
  const { decision } = question;
  if (decision !== undefined) return { note: note.replaceAll(EXPLANATION, () => ruleOf(decisionWords(language), decision)), fits: true };
  const rules = [ask.condition, ...ask.choices.map(({ rule }) => rule)];
  const kind = KINDS.find(({ condition }) => rules.some((rule) => condition.test(rule)));
  if (kind === undefined) return undefined;
  const wording = LANGUAGES.map((each) => kind.text && patternOf(kind.text(each)).exec(ask.question)).find(Boolean);
  const stored = note.includes(EXPLANATION) ? undefined : storedSentence(kind, note);
  if (!wording && stored === undefined && !note.includes(EXPLANATION)) return undefined;
  const numbers = rules.flatMap((rule) => kind.condition.exec(rule)?.slice(1).map(Number) ?? []);
  const correctRule = ask.choices.find((_, at) => question.choices[at]?.isRight)?.rule ?? '';
  // A sentence that is stored in the lesson keeps its wording.
  const keepsRules = asked.keepsRules || stored !== undefined;
  const computed = kind.explain({ ...asked, keepsRules, numbers, stated: wording?.groups, correctRule });
  const fits = computed !== undefined;
  const sentence = computed?.[stored?.language ?? language] ?? '';
  if (stored === undefined) return { note: note.replaceAll(EXPLANATION, () => sentence).trim(), fits };
  if (kind.hasReasons) return { note: sentence.startsWith(stored.text) ? note : sentence, fits };
  return { note: (sentence + note.slice(stored.text.length)).trim(), fits };
}

export interface Reviewed {
  /** The scenes with their explanations filled in. A question that does not fit gets none. */
  readonly steps: readonly LessonStep[];
  /** The errors for the author. Students can still take such a lesson, so that links and assignments keep opening. */
  readonly misfits: readonly RunTrouble[];
}

/** `run` must be the run of `file`. */
export function reviewQuestions(file: ScenarioFile, run: FileRun, language: string): Reviewed {
  const scenes: { readonly line: number; readonly isBare: boolean; ask?: Ask & { keepsText?: boolean }; askLine?: number }[] = [];
  for (const { line, moment, action } of file.steps) {
    // The editor answers a question with an unnamed scene at a numbered step.
    if (action.type === 'beat') scenes.push({ line, isBare: action.name === '' && moment.type === 'step' });
    if (action.type === 'ask') Object.assign(scenes.at(-1) ?? {}, { ask: action, askLine: line });
  }
  const misfits: RunTrouble[] = [];
  const offered = new Set<number>();
  const steps = run.steps.map((step, at) => {
    const { ask, askLine = 1 } = scenes[at - 1] ?? {};
    const { question, region = 1 } = run.steps[at - 1] ?? {};
    const frames = (): readonly Frame[] => run.frames.slice(0, step.frame + 1).map((frame) => regionFrame(frame, region));
    const reviewed =
      ask &&
      question &&
      review(
        { ask, question, frames, given: file.cluster.given, algorithm: file.cluster.algorithm, keepsRules: followsRaft(file.cluster) },
        step.note,
        language === 'zh' ? 'zh' : 'en',
      );
    if (reviewed && scenes[at]?.isBare && !ask?.keepsText) offered.add(at - 1);
    if (reviewed?.fits === false) misfits.push({ line: askLine, code: 'stale-question', frame: step.frame, found: '' });
    if (reviewed === undefined && step.note.includes(EXPLANATION) && run.trouble === undefined)
      misfits.push({ line: scenes[at]?.line ?? 1, code: 'no-explanation', frame: step.frame, found: EXPLANATION });
    const note = reviewed?.note ?? (step.note.includes(EXPLANATION) ? step.note.replaceAll(EXPLANATION, '').trim() : step.note);
    return note === step.note ? step : { ...step, note };
  });
  return { steps: steps.map((step, at) => (offered.has(at) && standsAlone(run, at) ? { ...step, mayTellAnswer: true } : step)), misfits };
}

/** True if no command is given between a scene and the answer to its question. Otherwise the scene's text may have to announce it. */
function standsAlone({ steps, scenario }: FileRun, at: number): boolean {
  const [from = 0, to = 0] = [steps[at]?.frame, steps[at + 1]?.frame];
  return !scenario.acts.some(({ after }) => after >= from && after < to);
}
