/** The interface to the narrator, which tells ranges of steps. A run brings its narrator along, so steps never import it. */
import type { EntryId } from '#raft';
import type { Command, FrameNumber } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import type { Sentence } from '../text/references.ts';
import type { Subject } from './topic.ts';

export interface StepSentences {
  /** At a scene, its name. */
  readonly headline: Sentence;
  /** At a scene, its note. At an outcome, what holds now. */
  readonly reason?: Sentence | undefined;
  /** At a scene, the sentence of its event if that is a key event. At an outcome, the sentence of the last event. */
  readonly event?: Sentence | undefined;
  /** The time and the events that the step buttons skip on their way here, except at a scene; in manual mode, what the user can do next. */
  readonly skipped?: string | undefined;
  /** Set at an outcome. If it has lines, they include `reason` and `event`. */
  readonly outcome?: OutcomeText | undefined;
}

export interface OutcomeLine {
  /** Names what the line is about. That of a request is `request` and the step of its command. */
  readonly key: string;
  readonly label: string;
  readonly text: Sentence;
  /** The step to which the line leads. */
  readonly step: FrameNumber;
}

export interface RemedyButton {
  readonly label: string;
  /** `write` stands for the page's next write at the leader. */
  readonly commands: readonly Command[] | 'write';
}

export interface OutcomeText {
  readonly headline: Sentence;
  /** The headline as two sentences, if it consists of two claims. */
  readonly halves?: readonly string[] | undefined;
  /** The present state, and its remedy. */
  readonly now: Sentence | undefined;
  /** Like `now`, for a text that further commands may follow. It does not promise that the leader stays. */
  readonly nowWithoutPromise: Sentence | undefined;
  /** The caption's text under the headline. `isUrgent`: it reports a violation or a failure, so no invitation may replace it. */
  readonly gist: { readonly text: Sentence; readonly isUrgent: boolean } | undefined;
  /** Says which steps the outcome covers. */
  readonly since: string;
  /** In reading order, with `now` among them. It is empty if the steps have no history worth telling. */
  readonly lines: readonly OutcomeLine[];
  readonly remedy: RemedyButton | undefined;
  readonly hasViolation: boolean;
  /** A leader serves clients, and the outcome has nothing to repair. */
  readonly isHealthy: boolean;
  /** Set if the headline and the gist tell a scene of the user's commands. */
  readonly scene?: { readonly isLast: boolean; readonly isInterrupted: boolean } | undefined;
  /** The step of the event that decided that scene, which "Why?" explains. */
  readonly decisiveStep?: FrameNumber | undefined;
}

/** The outcome that a step states. */
export interface ToldOutcome {
  /** The outcome sums up the steps after this one. */
  readonly from: FrameNumber;
  /** Undefined if the picture shows the subject of the step's own event. `replacesEvent`: a routine event then has no marks at all. */
  readonly subject: (Pick<Subject, 'nodes' | 'entries'> & { readonly replacesEvent: boolean }) | undefined;
  /** The entries of the discarded writes that it names. */
  readonly lostWrites: readonly EntryId[];
  /** Combines the outcome with the sentences of the step's own event. */
  addTo(own: StepSentences, options: { readonly isKey: boolean; readonly isDetailed: boolean }, text: Catalogue): StepSentences;
}

export interface Narrator<Run> {
  outcomeAt(run: Run, step: FrameNumber, isDetailed: boolean): ToldOutcome | undefined;
  /** Returns the headline of the step just before the user's first command; undefined for any other step. */
  announcementAt(run: Run, step: FrameNumber): ((text: Catalogue) => string) | undefined;
  /** Names the removed nodes that campaign because they do not know it, or else the followers that have been behind for an election timeout. */
  lastingTroubleAt(run: Run, step: FrameNumber, text: Catalogue): string | undefined;
}
