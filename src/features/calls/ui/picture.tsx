/** The calls as a picture, with the verdict of each key. */

import { useWords } from '#ui/feature-text.ts';
import { TakeButtons, type TakeProps, useDrawn } from '#ui/kit/pictures.ts';
import { useRunIndex } from '#ui/kit/run.ts';
import { useFrame } from '#ui/session-context.tsx';
import { EXPORT_WORDS } from '#view/text';
import { CALLS_WORDS } from '../text/index.ts';
import { callsDrawing, historyScene, keyLines, xAt } from '../view/index.ts';
import styles from './calls.module.css';
import { useHistory } from './use-history.ts';
import { useVerdicts } from './use-verdicts.ts';

/** Pixels that calls fill at least. */
const CALLS = 760;

export function Picture({ busy, ...take }: TakeProps) {
  const text = useWords(CALLS_WORDS);
  const drawn = useDrawn();
  const frame = useFrame();
  const { last } = useRunIndex();
  const calls = useHistory();
  const { byKey } = useVerdicts(calls);
  if (calls.length === 0) return <p className={styles.hint}>{text.history.empty}</p>;
  const checking = [...byKey.values()].some(({ verdict }) => verdict === 'checking');
  const make = () => {
    const scene = historyScene(text, calls, byKey, CALLS);
    const lines = keyLines(calls, (key) => byKey.get(key) ?? { verdict: 'checking' });
    const shown = xAt(scene.axis, frame.number, frame.time);
    return drawn(
      callsDrawing(scene, lines, shown, text, EXPORT_WORDS[text.language].exports.picture.over(text.history.title, 0, last.number)),
    );
  };
  return (
    <>
      <TakeButtons {...take} busy={busy || checking} place={`${frame.number}`} make={make} />
      {checking && <p className={styles.hint}>{text.history.meanwhile.checking}</p>}
    </>
  );
}
