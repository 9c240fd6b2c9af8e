/** While the Why panel is open, the diagram lights the chain of causes that it lists. */
import { useMemo } from 'react';
import type { FrameNumber } from '#sim';
import type { Arrow } from '#view/space-time';
import { causeChain } from '#view/why';
import { useSession } from '../../session-context.tsx';
import { useCausality } from '../../state/steps/causality.ts';
import { useSidePanel } from '../../tabs.ts';

interface Causes {
  readonly steps: ReadonlySet<FrameNumber>;
  hasArrow(arrow: Arrow): boolean;
}

export function useCauses(step: FrameNumber): Causes | undefined {
  const session = useSession();
  const causality = useCausality(useSidePanel(({ isOpened, pane, tool }) => isOpened && pane === 'inspector' && tool === 'why'));
  return useMemo(() => {
    if (causality === undefined) return undefined;
    const { links } = causeChain(causality, (number) => session.frame(number), step);
    const messages = new Set(links.flatMap(({ passage }) => (passage.type === 'message' ? passage.message : [])));
    const steps = new Set([step, ...links.map(({ frame }) => frame)]);
    return { steps, hasArrow: ({ flights }) => flights.some(({ message }) => messages.has(message)) };
  }, [session, causality, step]);
}
