/** The diagram of the surrounding session as a drawing for a file. */
import type { FrameNumber } from '#sim';
import type { Drawing } from '#view/drawing';
import { pairedDrawing, spaceTimeDrawing } from '#view/space-time';
import { useSession, useText } from '../../session-context.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import { sideTitles } from '../../state/comparison/side-titles.ts';
import { diagramsOf } from './paired.ts';
import { diagramRun, useDiagramOptions } from './use-diagram.ts';

/** Returns a function that draws a range of steps with the settings of the screen. Without `from`, it draws what the screen does, which in a comparison is both runs. */
export function useDiagramDrawing(): (from: FrameNumber | undefined, to: FrameNumber, width?: number) => Drawing {
  const session = useSession();
  const text = useText();
  const options = useDiagramOptions();
  const open = useComparison();
  return (from, to, width) => {
    if (open !== undefined && from === undefined) {
      const titles = open.rule?.[text.language].sides ?? sideTitles(text, open.versus, open.comparison.sessions);
      return pairedDrawing(diagramsOf(open, text, options), titles, text, width);
    }
    const lastCommands = from === undefined ? options.lastCommands : undefined;
    return spaceTimeDrawing(diagramRun(session), from ?? 0, to, text, { ...options, lastCommands, width });
  };
}
