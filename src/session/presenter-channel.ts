/** Between the page that presents and the speaker's window: a channel of this browser and origin, whose letters are checked like all others. */
import { attemptNow } from './attempt.ts';

/** What somebody in the audience can answer. */
interface SpeakerAnswer {
  readonly name: string;
  readonly text: string;
  readonly isRight: boolean;
  /** To who said so and was wrong. */
  readonly reply: string;
}

/** What the speaker sees. */
export interface SpeakerNews {
  readonly step: number;
  readonly head: number;
  readonly sentence: string;
  readonly why: string;
  readonly beat: string;
  readonly note: string;
  /** Empty: not known. */
  readonly next: string;
  /** Of a lesson: what the audience is asked, or has just been; empty: nothing. */
  readonly question: string;
  readonly answers: readonly SpeakerAnswer[];
  /** In a lecture: the number and title of the part, and its speaker notes. */
  readonly part?: string;
  readonly partNotes?: string;
  /** `covered`: a story or a scenario is open over the slide. `text`: the slide has no run. */
  readonly slideState?: 'covered' | 'text' | undefined;
  /** The next slide as JSON, for its picture. */
  readonly preview?: string;
  readonly isPlaying?: boolean;
  readonly dark: boolean;
  /** Milliseconds since the epoch. */
  readonly since: number;
}

const SPEAKER_ACTS = [
  'hello',
  ...(['next', 'previous', 'first', 'last', 'reset', 'event', 'back', 'play'] as const),
  ...(['close', 'blank', 'ink', 'qr', 'contrast'] as const),
] as const;
export type SpeakerAct = (typeof SPEAKER_ACTS)[number];

export interface SpeakerLine<Out> {
  send(letter: Out): void;
  close(): void;
}

const TEXT = 2_000;
const ANSWERS = 20;
const NAME = /^[\w-]{1,40}$/;

/** The presenting page's end. It sends null when the presentation ends. */
export function presenterLine(id: string, onAct: (act: SpeakerAct) => void): SpeakerLine<SpeakerNews | null> {
  return line(id, (data) => {
    const act = SPEAKER_ACTS.find((each) => each === data);
    if (act !== undefined) onAct(act);
  });
}

/** The speaker's end. */
export function speakerLine(id: string, onNews: (news: SpeakerNews | null) => void): SpeakerLine<SpeakerAct> {
  return line(id, (data) => {
    if (data === null || isNews(data)) onNews(data);
  });
}

function line<Out>(id: string, hear: (data: unknown) => void): SpeakerLine<Out> {
  const channel = NAME.test(id) ? attemptNow(() => new BroadcastChannel(`flotilla/speaker/${id}`)) : undefined;
  if (channel === undefined) return { send: () => {}, close: () => {} };
  channel.onmessage = ({ data }: MessageEvent<unknown>) => hear(data);
  return { send: (letter) => channel.postMessage(letter), close: () => channel.close() };
}

function isNews(data: unknown): data is SpeakerNews {
  if (typeof data !== 'object' || data === null) return false;
  const news = data as Partial<Record<keyof SpeakerNews, unknown>>;
  const numbers = [news.step, news.head, news.since].every((value) => Number.isFinite(value) && Number(value) >= 0);
  const texts = [news.sentence, news.why, news.beat, news.note, news.next, news.question, news.part ?? '', news.partNotes ?? ''].every(
    isText,
  );
  const answers = Array.isArray(news.answers) && news.answers.length <= ANSWERS && news.answers.every(isAnswer);
  return numbers && texts && answers && typeof (news.preview ?? '') === 'string' && typeof news.dark === 'boolean';
}

function isAnswer(data: unknown): data is SpeakerAnswer {
  if (typeof data !== 'object' || data === null) return false;
  const { name, text, isRight, reply } = data as Partial<Record<keyof SpeakerAnswer, unknown>>;
  return [name, text, reply].every(isText) && typeof isRight === 'boolean';
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value.length <= TEXT;
}
