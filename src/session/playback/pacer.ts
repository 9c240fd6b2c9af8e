/**
 * Decides how far the playhead moves in one animation frame, so that every headline can be read. Playback is slow near a moment and fast
 * between moments. It stands still at each decisive event, and does not reach the next moment before the current headline has been shown
 * for its minimum time. Up to the last scene with a note, `ScenePacer` decides instead. `ReplayPacer` adds the user's own scenes.
 */

import { crossing, type FrameNumber, lastAtMost, type Moment, speedAt, type VirtualTime } from '#sim';
import { type Narration, NO_NARRATION } from '../state/narration.ts';
import { HeadlineAge } from './headline-age.ts';
import { Holds, JUST_AFTER } from './holds.ts';
import type { Lookahead } from './lookahead.ts';
import { type Goal, isDestination, NO_LIMIT, type Plan, type Reach, withoutDestination } from './plan.ts';
import { readingSeconds, type ShownText } from './reading-time.ts';
import { type ReplayedScene, ReplayPacer, type SceneSource } from './replay-pacer.ts';
import { type NotedScene, ScenePacer } from './scene-pacer.ts';

/** The top speed before the first moment, in minimum election timeouts per second. It is low so that the timers can be watched. */
const FIRST_TOP = 1;
/** Seconds that the time between two heartbeats takes when nothing else is to come. */
const IDLE = 2;
/** Seconds that a stretch takes in which nothing happens at all, however long it is. */
const QUIET = 1.5;
/** Before a moment, that applies only to a stretch of more than this many minimum election timeouts. */
const LONG_SILENCE = 20;
/** On the way to a scene, playback shows this many idle `heartbeats`. It then plays `growth` times the further idle time each second. */
const TO_SCENE = { heartbeats: 2, growth: 4 };
/** Playback above LEAP times the slowest speed counts as fast-forward; its label stays for LEAP_STANDS seconds afterwards. */
const LEAP = 3;
const LEAP_STANDS = 0.9;

/** If more than `moments` moments precede the first scene, they are not narrated and are played in `seconds` seconds. */
const PRELUDE = { moments: 6, seconds: 4 };

/** When playback starts more than this many flights after a moment, its headline is not shown again. */
const RECENT_FLIGHTS = 4;

/** A headline does not expire within this many seconds of the next one, because the sentence between them could not be read. */
const SHORTEST_GAP = 3.5;
/** It does expire during a wait of more than this many minimum election timeouts, which would leave its picture far behind. */
const LONG_WAIT = 3;

/** The consequences of the last moment, such as the messages that announce a commit, travel slowly for this many flights. */
const CONSEQUENCE_FLIGHTS = 1.5;

type Pacing = Pick<Narration, 'leap' | 'isPast' | 'isPrelude' | 'calm'>;

export interface PacedScenes {
  readonly from?: FrameNumber;
  readonly notedScenes?: readonly NotedScene[];
  readonly sceneSource?: SceneSource;
}

export class Pacer {
  readonly #lookahead: Lookahead;
  #moment: Moment | null = null;
  /** Seconds for which the current headline has been shown. */
  #shownSeconds = 0;
  /** The length of that headline. Another length means another headline, also within one moment. */
  #headlineLetters = 0;
  /** The moment's own headline has had its time. A state or an outcome may have taken its place since. */
  #wasRead = false;
  #isCalm = false;
  #leap = { micros: 0, left: 0 };
  #isPast = false;
  /** The frame of the first scene; 0 if there is none. */
  #firstScene: FrameNumber = 0;
  /** The time at which playback started. It stands in for the previous moment until there is one. */
  #began: VirtualTime = 0;
  #playedFrom: FrameNumber = 0;
  #goal: Goal = { type: 'none' };
  readonly #age = new HeadlineAge();
  readonly #holds = new Holds();
  readonly #scenes: ScenePacer;
  readonly #replay: ReplayPacer;
  /** The scene whose first command is being announced. */
  #announced: ReplayedScene | undefined;

  constructor(lookahead: Lookahead, millis: () => number = () => 0) {
    this.#lookahead = lookahead;
    this.#scenes = new ScenePacer(lookahead, millis);
    this.#replay = new ReplayPacer(lookahead);
  }

  /** Restarts the headline after a seek or a command. */
  restart(cursor: FrameNumber, now: VirtualTime): void {
    this.#scenes.begin(cursor, now);
    this.#replay.begin(cursor);
    this.#announced = undefined;
    this.#began = now;
    this.#leap = { micros: 0, left: 0 };
    this.#moment = this.#at(cursor);
    this.#shownSeconds = 0;
    this.#wasRead = false;
    this.#isCalm = false;
    this.#isPast = false;
    this.#playedFrom = cursor;
    this.#age.clear();
    this.#holds.restart(cursor, this.#moment);
    this.#show(this.#moment, cursor);
    const latest = this.#moment?.parts.findLast(({ frame }) => frame <= cursor);
    if (latest !== undefined && now - latest.time > RECENT_FLIGHTS * this.#lookahead.pace().flight) this.#age.expire();
  }

  /** Call it when playback starts after a pause. `hasRead`: the user has asked to go on from the text on the screen. */
  resume(cursor: FrameNumber, now: VirtualTime, hasRead: boolean): void {
    this.#scenes.resume();
    this.#replay.resume(cursor);
    this.#holds.forgetRepetition();
    if (hasRead) this.#scenes.markAsRead(cursor);
    if (hasRead && this.#scenes.isLast(cursor)) this.#leaveLastScene(cursor, now);
    else this.restart(cursor, now);
  }

  endsAtThisScene(): boolean {
    return withoutDestination(this.#goal).type === 'conclusion' && this.#scenes.isAtConclusion();
  }

  destination(cursor: FrameNumber): FrameNumber {
    if (this.#goal.type === 'frame') return this.#goal.frame;
    return this.#goal.type === 'next-scene' ? this.replayedSceneFrame(cursor) : NO_LIMIT;
  }

  replayedSceneFrame(cursor: FrameNumber): FrameNumber {
    return this.#replay.comingScene(cursor, this.#goal)?.frame ?? NO_LIMIT;
  }

  endReplay(): void {
    this.#replay.goLive();
  }

  dropDestination(cursor: FrameNumber, now: VirtualTime): void {
    this.setGoal(withoutDestination(this.#goal), cursor, now);
  }

  /** Notes the moment that is shown, and returns the part of the narration that describes it. */
  #show(moment: Moment | null, cursor: FrameNumber): Omit<Narration, keyof Pacing> {
    if (moment !== null) this.#age.show(moment, cursor);
    return {
      scene: null,
      comingScene: null,
      isBetweenScenes: false,
      moment,
      heldSince: this.#age.heldSince(),
      playedFrom: this.#playedFrom,
      isStill: this.#holds.isHolding(),
    };
  }

  setScenes({ from, notedScenes, sceneSource }: PacedScenes): void {
    if (from !== undefined) this.#firstScene = from;
    if (notedScenes !== undefined) this.#scenes.setScenes(notedScenes);
    if (sceneSource !== undefined) this.#replay.source = sceneSource;
  }

  /** A user who asks for a later frame, such as the next scene, has finished reading. */
  setGoal(goal: Goal, cursor: FrameNumber, now: VirtualTime): void {
    this.#goal = goal;
    this.#scenes.visit(undefined);
    if (isDestination(goal)) this.#scenes.moveOn(cursor, now);
  }

  /** Returns how far the playhead may move in `seconds` of real time, and the narration for that stretch. */
  advance(cursor: FrameNumber, now: VirtualTime, seconds: number, shownText: ShownText = {}): Plan {
    const { time, lastFrame, ...narration } = this.#advance(cursor, now, seconds, shownText);
    return { time, lastFrame, narration };
  }

  #advance(cursor: FrameNumber, now: VirtualTime, seconds: number, shownText: ShownText): Reach & Narration {
    const known = this.#lookahead.look(now);
    const prelude = this.#prelude(cursor);
    if (prelude > 0) {
      const time = now + (prelude / PRELUDE.seconds) * seconds;
      return { ...NO_NARRATION, time, lastFrame: this.#firstScene, leap: prelude, isPast: true, isPrelude: true };
    }
    this.#followReplay(cursor);
    if (this.#announced !== undefined)
      return { ...this.#replay.approach(this.#announced, now, seconds), ...announcementOf(this.#announced) };
    if (this.#scenes.isInCharge(cursor)) return this.#throughScenes(cursor, now, seconds, shownText);
    const moment = this.#at(cursor);
    const [next, after] = this.#comingAfter(cursor);
    const unread = this.#read(moment, shownText, seconds);
    const pace = this.#lookahead.pace();
    const back = now - Math.max(moment?.time ?? this.#began, 0);
    const coming = moment?.parts.find(({ frame }) => frame > cursor) ?? next;
    const wait = coming === undefined ? Number.POSITIVE_INFINITY : back + coming.time - now;
    const isComingSoon = wait <= LONG_WAIT * pace.election && crossing(pace, wait, back) < SHORTEST_GAP;
    this.#age.pass(seconds, isComingSoon || unread > 0 || moment?.type === 'no-majority');
    this.#holds.pass(seconds);
    this.#holdIfDue(moment, cursor);
    const shown = this.#show(moment, cursor);
    if (shown.isStill) return { time: now, lastFrame: cursor, ...shown, ...this.#leapOf(0, seconds), isPrelude: false, calm: false };
    const isKnown = next !== undefined || known >= now + 2 * pace.election;
    if (next === undefined && isKnown) return { ...shown, ...this.#afterLastMoment(cursor, now, seconds, unread > 0) };
    // What is not known yet may be near.
    const ahead = (next?.time ?? known) - now;
    const top = moment === null ? FIRST_TOP : undefined;
    // Fast-forward would soon replace the outcome or the state that has followed a headline.
    const isReadingOutcome = unread > 0 && this.#wasRead && moment !== null;
    const isReadingReason = unread > 0 && Boolean(shownText.sentenceLetters) && wait > LONG_WAIT * pace.election;
    const natural = isReadingOutcome || isReadingReason ? speedAt(pace, 0, 0) : speedAt(pace, back, ahead, top);
    const speed = unread === 0 ? natural : natural * Math.min(1, crossing(pace, back + ahead, back, top) / unread);
    const time = Math.max(now + speed * seconds, unread === 0 ? this.#throughSilence(cursor, now, seconds) : now);
    const leap = this.#leapOf(speed > LEAP * speedAt(pace, 0, 0) && next !== undefined ? back + ahead : 0, seconds);
    const end = (unread > 0 ? next : after)?.frame ?? Number.MAX_SAFE_INTEGER;
    const lastFrame = Math.min(end - 1, this.#lastFrameOfOutcome(cursor, isReadingOutcome), this.#lastFrameOfHeadline(cursor));
    const reach = this.#upToHold({ time, lastFrame }, [moment, next]);
    // The lookahead may lag for a few animation frames, which must not make the text blink.
    return { ...reach, ...shown, ...leap, isPrelude: false, calm: this.#isCalm && this.#wasRead && next === undefined };
  }

  /** Returns the time that playback reaches in a stretch without any event, if that stretch is too long even for the top speed. */
  #throughSilence(cursor: FrameNumber, now: VirtualTime, seconds: number): VirtualTime {
    const quiet = this.#lookahead.quietAfter(cursor);
    if (quiet <= LONG_SILENCE * this.#lookahead.pace().election) return now;
    return Math.min(now + (quiet / QUIET) * seconds, this.#lookahead.timeOf(cursor) + quiet);
  }

  #throughScenes(cursor: FrameNumber, now: VirtualTime, seconds: number, shownText: ShownText): Reach & Narration {
    const reach = this.#scenes.advance(cursor, now, seconds, shownText);
    if (!this.#scenes.isInCharge(cursor)) this.#leaveLastScene(cursor, now);
    return { ...reach, ...this.arrive(cursor) };
  }

  /** The scene has told what happened up to its frame, so the latest moment gets neither a headline nor a hold. */
  #leaveLastScene(cursor: FrameNumber, now: VirtualTime): void {
    this.restart(cursor, now);
    this.#playedFrom = cursor + 1;
    this.#holds.restart(cursor, null);
    // A series of failed elections goes on.
    if (this.#moment !== null && this.#moment.type !== 'no-majority') this.#age.dismiss(this.#moment);
    this.#wasRead = true;
  }

  /** Advances where no further moment is to come. `isReading`: the text, which may be an outcome by now, needs more time. */
  #afterLastMoment(cursor: FrameNumber, now: VirtualTime, seconds: number, isReading: boolean): Reach & Pacing {
    const pace = this.#lookahead.pace();
    const back = now - Math.max(this.#moment?.time ?? this.#began, 0);
    const quiet = this.#lookahead.quietAfter(cursor);
    const hasLostScene = this.#goal.type === 'next-scene' && this.#replay.comingScene(cursor, this.#goal) === undefined;
    const isHurrying = isDestination(this.#goal) && !hasLostScene && this.#wasRead;
    const idle = isHurrying ? Math.max(0, Math.min(back, now - this.#began) - TO_SCENE.heartbeats * pace.heartbeat) : 0;
    const leap = this.#wasRead && quiet > 2 * pace.election ? quiet : 0;
    const hasConsequences = this.#moment !== null && leap === 0 && back < CONSEQUENCE_FLIGHTS * pace.flight;
    const isSlow = hasConsequences || (isReading && this.#wasRead);
    const slow = speedAt(pace, 0, 0);
    const speed = isSlow ? slow : Math.max(slow, pace.heartbeat / IDLE, leap / QUIET);
    // A moment may lie just beyond what is known.
    const skipped = isReading ? 0 : Math.min(TO_SCENE.growth * idle * seconds, pace.election);
    this.#isCalm = this.#wasRead && leap === 0 && !isHurrying;
    const lastFrame = Math.min(this.#lastFrameOfOutcome(cursor, isReading && this.#wasRead), this.#lastFrameOfHeadline(cursor));
    return {
      ...this.#upToHold({ time: now + speed * seconds + skipped, lastFrame }, [this.#moment]),
      ...this.#leapOf(isReading ? 0 : Math.max(leap, idle), seconds),
      isPrelude: false,
      calm: this.#isCalm,
    };
  }

  /** Any command ends an outcome, even one that has no headline of its own. So the scenario's next command waits for the reader. */
  #lastFrameOfOutcome(cursor: FrameNumber, isBeingRead: boolean): FrameNumber {
    const command = isBeingRead ? this.#lookahead.commandAfter(cursor) : undefined;
    return command === undefined ? Number.MAX_SAFE_INTEGER : command - 1;
  }

  /** A scene of the replay waits until the headline before it has been read. */
  #lastFrameOfHeadline(cursor: FrameNumber): FrameNumber {
    const scene = this.#wasRead ? undefined : this.#replay.comingScene(cursor, this.#goal);
    return scene === undefined ? Number.MAX_SAFE_INTEGER : scene.frame - 1;
  }

  /** Begins or ends the announcement of a replayed command, and hands a scene that is due to `ScenePacer`. */
  #followReplay(cursor: FrameNumber): void {
    const reached = this.#replay.arrive(cursor, this.#goal);
    if (this.#announced !== undefined && cursor >= this.#announced.start) this.restart(cursor, this.#lookahead.timeOf(cursor));
    if (reached !== undefined) return this.#scenes.visit(reached);
    const scene = this.#replay.comingScene(cursor, this.#goal);
    if (scene === undefined || this.#announced !== undefined) return;
    if (!this.#scenes.isInCharge(cursor) && this.#isIdleBefore(scene, cursor)) this.#announced = scene;
    else if (this.#goal.type === 'next-scene') this.#scenes.visit({ frame: scene.frame, letters: 0 });
  }

  #isIdleBefore({ start, followsResult }: ReplayedScene, cursor: FrameNumber): boolean {
    if (cursor >= start) return false;
    const hasNothingToRead = this.#wasRead || cursor === this.#playedFrom;
    return followsResult || (hasNothingToRead && isSame(this.#at(start - 1), this.#moment));
  }

  /** Lets `seconds` of reading pass, and returns the seconds that the text still needs. */
  #read(moment: Moment | null, shownText: ShownText, seconds: number): number {
    const { headlineLetters = 0 } = shownText;
    const isSameMoment = isSame(moment, this.#moment);
    this.#shownSeconds = isSameMoment && headlineLetters === this.#headlineLetters ? this.#shownSeconds + seconds : 0;
    this.#moment = moment;
    this.#headlineLetters = headlineLetters;
    const unread = Math.max(0, readingSeconds(moment, shownText) - this.#shownSeconds);
    this.#isPast &&= isSameMoment;
    this.#isCalm &&= isSameMoment;
    this.#wasRead = unread === 0 || (this.#wasRead && isSameMoment);
    return unread;
  }

  /** Shortens a reach so that the playhead stops exactly at the next hold in these moments. */
  #upToHold({ time, lastFrame }: Reach, moments: readonly (Moment | null | undefined)[]): Reach {
    const hold = this.#holds.next(moments, this.#lookahead.nodeCount());
    return hold === undefined
      ? { time, lastFrame }
      : { time: Math.min(time, hold.time + JUST_AFTER), lastFrame: Math.min(lastFrame, hold.frame) };
  }

  #holdIfDue(moment: Moment | null, cursor: FrameNumber): void {
    this.#holds.arrive(moment, cursor, this.#lookahead.timeOf(cursor), this.#lookahead.nodeCount());
  }

  /** Returns the narration for the frame that the playhead has reached, so that its headline appears in the same animation frame. */
  arrive(cursor: FrameNumber, plan?: Plan): Narration {
    this.#followReplay(cursor);
    if (this.#announced !== undefined) return announcementOf(this.#announced);
    if (this.#isAmongScenes(cursor)) return this.#scenes.arrive(cursor);
    if (plan === undefined) return this.pausedNarration(cursor);
    const { moment, leap, isPast, isPrelude, calm } = plan.narration;
    const here = this.#prelude(cursor) > 0 ? moment : this.#at(cursor);
    if (!isPrelude) this.#holdIfDue(here, cursor);
    const shown = this.#show(here, cursor);
    return isSame(here, moment) ? { ...shown, leap, isPast, isPrelude, calm } : { ...NO_NARRATION, ...shown, leap };
  }

  /** The time from where play began to the first scene, if that is left out. */
  #prelude(cursor: FrameNumber): VirtualTime {
    if (cursor >= this.#firstScene) return 0;
    const before = this.#lookahead.moments().filter(({ frame, time }) => frame < this.#firstScene && time > this.#began);
    return before.length > PRELUDE.moments ? this.#lookahead.timeOf(this.#firstScene) - this.#began : 0;
  }

  #isAmongScenes(cursor: FrameNumber): boolean {
    return this.#scenes.isInCharge(cursor) && this.#prelude(cursor) === 0;
  }

  pausedNarration(cursor: FrameNumber): Narration {
    return { ...NO_NARRATION, ...this.#show(this.#at(cursor), cursor) };
  }

  /** The first moment after a frame, and the one after that. */
  #comingAfter(cursor: FrameNumber): readonly (Moment | undefined)[] {
    const moments = this.#lookahead.moments();
    const place = placeOf(moments, cursor) + 1;
    return [moments[place], moments[place + 1]];
  }

  #at(cursor: FrameNumber): Moment | null {
    const moments = this.#lookahead.moments();
    return moments[placeOf(moments, cursor)] ?? null;
  }

  /** The whole stretch is named at once, since its end is known. */
  #leapOf(micros: VirtualTime, seconds: number): Pick<Narration, 'leap' | 'isPast'> {
    if (micros > 0) this.#leap = { micros, left: LEAP_STANDS };
    else this.#leap = { ...this.#leap, left: Math.max(0, this.#leap.left - seconds) };
    this.#isPast ||= micros > 0;
    return { leap: this.#leap.left > 0 ? this.#leap.micros : 0, isPast: this.#isPast };
  }
}

function announcementOf({ frame }: ReplayedScene): Narration {
  return { ...NO_NARRATION, comingScene: { frame, seconds: 0 } };
}

function placeOf(moments: readonly Moment[], cursor: FrameNumber): number {
  return lastAtMost(moments.length, (place) => (moments[place] as Moment).frame, cursor);
}

/** Compares by value, because a rebuilt list of moments holds new objects. */
export function isSame(a: Moment | null, b: Moment | null): boolean {
  return a === b || (a !== null && b !== null && a.frame === b.frame && a.type === b.type);
}
