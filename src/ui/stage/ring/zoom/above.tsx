/** The parts that the ring loads after its first picture: the features' additions, and the zoom wheel. */
import type { ComponentType, RefObject } from 'react';
import type { StageLayout } from '#view/stage';
import { lazy } from '../../../controls/loading/lazy.ts';
import { features } from '../../../installed-features.ts';
import { useSetup } from '../../../session-context.tsx';
import { useWheel } from './use-wheel.ts';

const NOTHING: ComponentType = () => null;

const OVERLAYS = features().list.flatMap(({ id, option }) =>
  option === undefined ? [] : [{ id, option, Overlay: lazy(async () => (await features().fetchScreen(id)).OnStage ?? NOTHING, 'nowhere') }],
);

interface AboveProps {
  /** The element that holds the ring. */
  readonly box: RefObject<HTMLElement | null>;
  readonly layout: StageLayout;
}

export function Above({ box, layout, canZoom }: AboveProps & { readonly canZoom: boolean }) {
  const setup: Readonly<Record<string, unknown>> = { ...useSetup() };
  return (
    <>
      {OVERLAYS.filter(({ option }) => setup[option] === true).map(({ id, Overlay }) => (
        <Overlay key={id} layout={layout} />
      ))}
      {canZoom && <Wheel box={box} layout={layout} />}
    </>
  );
}

function Wheel({ box, layout }: AboveProps): null {
  useWheel(box, layout);
  return null;
}
