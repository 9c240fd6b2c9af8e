/** A phone's header cuts the title of a run, so the caption at which a link opens begins with it. */
import { useState } from 'react';
import { lettersOf } from '#view/drawing';
import { useSessionState } from '../../session-context.tsx';
import { useIsUprightPhone } from '../../state/layout.ts';
import { useStageScene } from '../../state/stage-scene.ts';

/** The header has room for a title of this length. */
const HEADER_LETTERS = 12;
/** A name such as `leader-crash` is no title. Asking `PRESETS` instead would add every preset to the page's first scripts. */
const ID = /^[a-z\d-]+$/;

/** Returns the title that the run's author has given it, until the reader leaves the step at which the run opened. */
export function useOpeningTitle(): string | undefined {
  const title = useSessionState((state) => state.title || (ID.test(state.name) ? '' : state.name));
  const runId = useSessionState((state) => (state.status === 'ready' ? state.runId : undefined));
  const step = useSessionState(({ cursor, playing }) => (playing ? undefined : cursor));
  const [opening, setOpening] = useState({ runId, step });
  if (opening.runId !== runId) setOpening({ runId, step });
  else if (opening.step !== step && opening.step !== undefined) setOpening({ runId, step: undefined });
  const isInLaboratory = useStageScene(({ isLesson }) => !isLesson);
  const isCut = useIsUprightPhone() && isInLaboratory && lettersOf(title) > HEADER_LETTERS;
  return isCut && runId !== undefined && opening.step !== undefined ? title : undefined;
}
