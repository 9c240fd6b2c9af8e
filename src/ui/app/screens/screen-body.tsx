/** The component of a screen, which is fetched when the screen first opens. */

import type { ComponentType, ReactNode } from 'react';
import { LAB, navigate, useRoute } from '#page/route.ts';
import { lazy } from '../../controls/loading/lazy.ts';
import { OverlayBoundary, PartBoundary } from '../../controls/notices/failure.tsx';
import type { FeatureScreen } from '../../feature.ts';
import { LEARN_SCREEN, SCREENS, UNKNOWN_SCREEN } from './screen-list.ts';

const BODIES = new Map<FeatureScreen, ComponentType>([
  [LEARN_SCREEN, lazy(async () => (await import('../../course/learn/learn-screen.tsx')).LearnScreen, 'page')],
  [UNKNOWN_SCREEN, lazy(async () => (await import('./unknown-screen.tsx')).UnknownScreen, 'page')],
  ...SCREENS.flatMap((screen) => (screen.load === undefined ? [] : [[screen, lazy(screen.load, 'page')] as const])),
]);

export function ScreenBody({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const Body = BODIES.get(screen);
  const route = useRoute();
  if (Body === undefined) return null;
  if (!screen.showsRun)
    return (
      <PartBoundary resetKey={route}>
        <Body />
      </PartBoundary>
    );
  return (
    <OverlayBoundary resetKey={screen} onClose={() => navigate({ screen: screen.parent ?? LAB.screen })}>
      <Body />
    </OverlayBoundary>
  );
}
