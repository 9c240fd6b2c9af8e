/** Estimates how long a chapter takes, from its English words and its inputs. The rates are assumed, not measured with students. */
import { decisionCount, type RoundId, readRoundId } from '#scenario';
import type { Chapter } from '../../content/chapters/chapters.ts';
import { activityIntroduction, courseSection } from '../../content/chapters/sections.ts';
import { isProofId, takePictures } from '../../content/pictures/pictures.ts';
import { proofText } from '../../content/proofs/words.ts';
import { builtInFile } from '../course-content.ts';

/**
 * A word takes as long as at 150 words a minute. A decision includes reading its verdict.
 * A command is one of a challenge's best solution, and `challenge` is the time to find that.
 */
const SECONDS = { word: 0.4, picture: 10, scene: 5, question: 30, decision: 45, challenge: 60, command: 15 } as const;

function readingSeconds(text: string): number {
  return SECONDS.word * (text.replace(/\]\(.*?\)/g, '').match(/\S*\w\S*/g)?.length ?? 0);
}

function pictureSeconds(name: string): number {
  if (!isProofId(name)) return SECONDS.picture;
  const { method, lines, questions } = proofText(name, 'en');
  const text = [method, ...lines.map((line) => line.text), ...questions.map(({ explanation }) => explanation)].join(' ');
  return readingSeconds(text) + SECONDS.scene * lines.length + SECONDS.question * questions.length;
}

function introductionSeconds({ kind, id }: Chapter['parts'][number]): number {
  return kind === 'explanation' ? 0 : readingSeconds(activityIntroduction(id, 'en'));
}

function secondsOf({ kind, id }: Chapter['parts'][number]): number {
  if (kind === 'decide') return SECONDS.decision * decisionCount(readRoundId(id) as RoundId);
  if (kind === 'explanation') {
    const text = Object.values(courseSection(id, 'en')).join('\n');
    return takePictures(text).pictures.reduce((sum, { name }) => sum + pictureSeconds(name), readingSeconds(text));
  }
  const { course, steps = [] } = builtInFile(id) ?? {};
  if (kind === 'challenges') return SECONDS.challenge + SECONDS.command * (course?.best ?? 0);
  return steps.reduce((sum, { action }) => {
    if (action.type === 'beat') return sum + SECONDS.scene + readingSeconds(`${action.name} ${action.note}`);
    return action.type === 'ask' ? sum + SECONDS.question : sum;
  }, 0);
}

const estimates = new WeakMap<Chapter, number>();

/** Optional parts are not included. */
export function minutesOf(chapter: Chapter): number {
  const minutes =
    estimates.get(chapter) ?? Math.round(chapter.parts.reduce((sum, part) => sum + introductionSeconds(part) + secondsOf(part), 0) / 60);
  estimates.set(chapter, minutes);
  return minutes;
}
