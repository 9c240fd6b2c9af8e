/** Lets a view that draws its own picture describe it to the Text view and the live region. */
import { useLayoutEffect } from 'react';
import { useSession } from '../context/use-session.ts';
import { sessionState } from '../run-state.ts';

interface ViewDescription {
  /** Everything that the view draws. In the Text view these lines replace the marks of the ring and the logs. */
  readonly lines: readonly string[];
  /** The text that the live region adds to the step's sentences. */
  readonly brief: string;
}

const shown = sessionState<{ readonly description: ViewDescription | undefined }>({ description: undefined });

export function useViewDescription(): ViewDescription | undefined {
  return shown.useValue().description;
}

const textView = sessionState({ isOpen: false });

/** For the Text view. Returns the lines of the view's description. */
export function useViewLines(): readonly string[] | undefined {
  const session = useSession();
  useLayoutEffect(() => {
    textView.set(session, { isOpen: true });
    return () => textView.set(session, { isOpen: false });
  }, [session]);
  return useViewDescription()?.lines;
}

/** A view whose lines take long to write may leave them out while this is false. */
export function useAreLinesShown(): boolean {
  return textView.useValue().isOpen;
}

export function useDescribeView(description: ViewDescription | undefined): void {
  const session = useSession();
  const key = JSON.stringify(description);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the description's value.
  useLayoutEffect(() => {
    if (description === undefined) return undefined;
    shown.set(session, { description });
    return () => shown.set(session, { description: undefined });
  }, [session, key]);
}
