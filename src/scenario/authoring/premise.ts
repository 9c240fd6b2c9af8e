/**
 * States what the answer to a question about logs assumes, wherever the run differs from that: crashed nodes stay down, all other nodes
 * run, follow Raft's rules and can reach each other, and no entry is on its way. The premise is derived from the run, so a lesson's text
 * does not hold it.
 */
import { type ClusterSetup, type Flight, type Frame, type GivenLogs, type LinkView, linkFate, SENT_TYPES } from '#sim';
import type { Ask } from '../file/lesson.ts';
import type { ScenarioFile } from '../file/read.ts';
import type { LessonStep } from '../file/run-result.ts';
import { Explainer } from '../given/explainer.ts';
import { logsOfFrame } from '../given/of-frame.ts';
import { QUESTION_WORDS } from './text/index.ts';

type Language = keyof typeof QUESTION_WORDS;

/** A claim about future leaders, which is judged by the logs alone. */
const ABOUT_FUTURE = /^(?:if\s+)?(?:electable\s|entry\s+\S+\s+on\s)/i;

function blocksMessages(link: LinkView): boolean {
  return SENT_TYPES.some((type) => linkFate(link, type) !== 'may-pass');
}

/** A heartbeat changes no log. */
function mayChangeLog({ status, message: { type, entries } }: Flight): boolean {
  return status !== 'lost' && (type === 'MsgSnap' || (type === 'MsgApp' && entries.length > 0));
}

/** Returns the wordings of each assumption that the run does not meet. The first wording is the one to show. */
function assumptionsAt(
  frame: Frame,
  { brokenRules, change }: ClusterSetup,
  logs: GivenLogs,
  language: Language,
): readonly (readonly string[])[] {
  const { premise: words } = QUESTION_WORDS[language];
  const explainer = new Explainer(logs, language);
  const down = logs.flatMap((row, at) => (row.down ? [at + 1] : []));
  const paused = frame.nodes.filter((node) => node.paused && !down.includes(node.id)).map(({ id }) => id);
  return [
    (brokenRules.length > 0 || change !== undefined) && [words.rules],
    frame.flights.some(mayChangeLog) && [words.lost],
    frame.links.some(blocksMessages) && [words.heals],
    paused.length > 0 && [words.resume(explainer.names(paused), paused.length), words.allResume],
    down.length > 0 && [words.stayDown(explainer.names(down), down.length), words.allStayDown],
  ].filter((each) => each !== false);
}

/** Returns a question about the logs at `frame`, preceded by the assumptions that it does not state in either language. */
export function withPremise(question: string, frame: Frame, setup: ClusterSetup, language: Language): string {
  const state = logsOfFrame(frame, setup.given);
  if (!state.ok) return question;
  const wordings = { en: assumptionsAt(frame, setup, state.logs, 'en'), zh: assumptionsAt(frame, setup, state.logs, 'zh') };
  const isStated = (at: number): boolean =>
    Object.values(wordings).some((own) => own[at]?.some((wording) => question.toLowerCase().includes(wording.toLowerCase())));
  const missing = wordings[language].flatMap((own, at) => (isStated(at) ? [] : own.slice(0, 1)));
  if (missing.length === 0) return question;
  const { opening, suppose, supposeToo } = QUESTION_WORDS[language].premise;
  return question.startsWith(opening) ? supposeToo(missing, question.slice(opening.length)) : suppose(missing, question);
}

const isAboutFuture = ({ condition, choices }: Ask): boolean =>
  [condition, ...choices.map(({ rule }) => rule)].some((rule) => ABOUT_FUTURE.test(rule));

function logsKeyOf(frame: Frame | undefined, given: GivenLogs | undefined): string {
  const state = frame && logsOfFrame(frame, given);
  return JSON.stringify(state?.ok && state.logs.map(({ entries, down }) => [entries, down]));
}

/** Adds the premise to each question whose answer follows from the logs at which it is asked. `steps` must be those of `file`. */
export function withPremises(
  steps: readonly LessonStep[],
  file: ScenarioFile,
  frames: readonly Frame[],
  language: string,
): readonly LessonStep[] {
  const asks = file.steps.flatMap(({ action }) => (action.type === 'ask' ? action : []));
  const asking = steps.filter(({ question }) => question !== undefined);
  const { cluster } = file;
  return steps.map((step, at) => {
    const { question } = step;
    const [ask, frame] = [asks[asking.indexOf(step)], question && frames[question.frame]];
    if (question === undefined || ask === undefined || frame === undefined || !isAboutFuture(ask)) return step;
    // If the logs change before the answering scene, the question asks for a prediction, and the run itself decides.
    if (logsKeyOf(frames[steps[at + 1]?.frame ?? question.frame], cluster.given) !== logsKeyOf(frame, cluster.given)) return step;
    const text = withPremise(question.text, frame, cluster, language === 'zh' ? 'zh' : 'en');
    return text === question.text ? step : { ...step, question: { ...question, text, writtenText: question.text } };
  });
}
