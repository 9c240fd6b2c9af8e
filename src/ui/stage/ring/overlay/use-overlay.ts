import { type MouseEvent, type PointerEvent, useContext, useLayoutEffect, useRef } from 'react';
import type { Size } from '#view/stage';
import { pointIn } from '../../../controls/screen-matrix.ts';
import { useColours } from '../../../controls/theme.ts';
import { useDrawingTool } from '../../../state/tools/drawing-tool.ts';
import { MotionContext } from '../motion.ts';

/** Lays the overlay over the picture, and lets the user click a message on it. Spread the result on the picture's `svg` element. */
export function useOverlay({ width, height }: Size, onSelectMessage: (id: number) => void) {
  const motion = useContext(MotionContext);
  const ref = useRef<SVGSVGElement>(null);
  const hasHit = useRef(false);
  const isDrawing = useDrawingTool().armed;
  const colours = useColours();
  // biome-ignore lint/correctness/useExhaustiveDependencies: sprites keep the colours in which they were read.
  useLayoutEffect(() => {
    const cover = () => {
      if (ref.current !== null) motion?.overlay.cover(ref.current, { width, height });
      motion?.restyle();
    };
    cover();
    // The magnification can change while the picture keeps its size.
    window.addEventListener('resize', cover);
    return () => {
      window.removeEventListener('resize', cover);
      motion?.overlay.close();
    };
  }, [motion, width, height, colours]);
  return {
    ref,
    // A message has moved on by the time the button is released, so the press selects it.
    onPointerDownCapture: (event: PointerEvent<SVGSVGElement>) => {
      // A press on a node, for a menu, or with the drawing tool is not a near miss.
      const isExact = event.button !== 0 || isDrawing || (event.target as Element).closest('[data-node]') !== null;
      const message = motion?.overlay.messageAt(pointIn(event.currentTarget, event), isExact);
      hasHit.current = message !== undefined;
      if (message === undefined) return;
      event.stopPropagation();
      onSelectMessage(message);
    },
    onClickCapture: (event: MouseEvent) => {
      if (hasHit.current) event.stopPropagation();
      hasHit.current = false;
    },
  };
}
