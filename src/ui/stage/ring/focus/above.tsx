/** The marks that features draw over the ring. */
import type { ComponentType } from 'react';
import type { StageLayout } from '#view/stage';
import { lazy } from '../../../controls/loading/lazy.ts';
import { features } from '../../../installed-features.ts';
import { useSetup } from '../../../session-context.tsx';

const NOTHING: ComponentType = () => null;

const OVERLAYS = features().list.flatMap(({ id, option }) =>
  option === undefined ? [] : [{ id, option, Overlay: lazy(async () => (await features().fetchScreen(id)).OnStage ?? NOTHING, 'nowhere') }],
);

interface AboveProps {
  readonly layout: StageLayout;
}

export function Above({ layout }: AboveProps) {
  const setup: Readonly<Record<string, unknown>> = { ...useSetup() };
  return (
    <>
      {OVERLAYS.filter(({ option }) => setup[option] === true).map(({ id, Overlay }) => (
        <Overlay key={id} layout={layout} />
      ))}
    </>
  );
}
