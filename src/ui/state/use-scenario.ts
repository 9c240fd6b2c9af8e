/** What the scenario that is open is called, and what it promises. */
import { lazyCode } from '../loading/lazy.ts';
import { useFirstPageText, useSessionState } from '../session-context.tsx';

const useLibrary = lazyCode(() => import('./library.ts'));

interface ScenarioWords {
  /** Undefined until the library is here. */
  readonly title: string | undefined;
  readonly summary: string;
}

export function useScenario(): ScenarioWords {
  const text = useFirstPageText();
  const name = useSessionState((state) => state.name);
  const isOpening = name === 'calm-election';
  const library = useLibrary(!isOpening);
  if (isOpening) return { title: text.screen.opening, summary: text.screen.openingMeans };
  const { title, summary = '' } = library?.scenarioWords(text, name) ?? {};
  return { title, summary };
}
