/** What is asked: kept while the panel is closed and while time moves, so that an answer can be watched as it changes. */
import { create } from 'zustand';
import type { Question } from '#view/why';
import { openTab } from '../tabs.ts';

export type Part = 'why' | 'difference' | 'not';

interface Asking {
  readonly question: Question | null;
  /** The scenario that the question is about; undefined: the one that is open. */
  readonly of: string | undefined;
  /** Which part of the panel was asked for last, and how often: each time the focus goes there. */
  readonly part: Part;
  readonly times: number;
}

export const useAsking = create<Asking>(() => ({ question: null, of: undefined, part: 'why', times: 0 }));

export function askWhy(): void {
  useAsking.setState(({ times }) => ({ part: 'why', times: times + 1 }));
  openTab('why');
}

/** Opens the panel at the sentence that compares etcd with the paper. */
export function askDifference(): void {
  useAsking.setState(({ times }) => ({ part: 'difference', times: times + 1 }));
  openTab('why');
}

/** Without a question: people choose one. */
export function askWhyNot(question?: Question): void {
  useAsking.setState(({ question: old, times }) => ({ question: question ?? old, of: undefined, part: 'not', times: times + 1 }));
  openTab('why');
}

/** In the panel itself: the focus stays where it is. */
export function choose(question: Question | null): void {
  useAsking.setState({ question, of: undefined });
}

/** Questions go with their scenario. */
export function askIn(scenario: string): void {
  useAsking.setState(({ question, of }) => ({ question: of === undefined || of === scenario ? question : null, of: scenario }));
}
