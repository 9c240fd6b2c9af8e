/** What the scenario that is open is called, and what it promises. */
import { useEffect, useState } from 'react';
import { loadedPreset, loadPreset } from '#session';
import { lazyCode } from '../controls/loading/lazy.ts';
import { useSessionState, useText } from '../session-context.tsx';
import { useLesson } from '../state/open-lesson.ts';

const useLibrary = lazyCode(() => import('../state/library.ts'));

interface ScenarioWords {
  /** Undefined until the library is here. */
  readonly title: string | undefined;
  readonly summary: string;
}

export function useScenario(): ScenarioWords {
  const text = useText();
  const name = useSessionState((state) => state.name);
  const isOpening = name === 'calm-election';
  const [lookedUp, setLookedUp] = useState<string>();
  useEffect(() => {
    let isCurrent = true;
    const finish = (): unknown => isCurrent && setLookedUp(name);
    if (!isOpening) loadPreset(name).then(finish, finish);
    return () => {
      isCurrent = false;
    };
  }, [name, isOpening]);
  const preset = loadedPreset(name);
  // Only the library knows whether another name belongs to a lesson.
  const library = useLibrary(useLesson().open !== null || (lookedUp === name && preset === undefined));
  if (isOpening) return { title: text.screen.opening, summary: text.screen.openingMeans };
  const { title, summary = '' } = preset?.words(text.language) ?? library?.scenarioWords(text, name) ?? {};
  return { title, summary };
}
