/** The component of a screen, which is fetched when the screen first opens. */

import type { ComponentType, ReactNode } from 'react';
import { lazy } from '../../controls/loading/lazy.ts';
import type { FeatureScreen } from '../../feature.ts';
import { LEARN_SCREEN, SCREENS, UNKNOWN_SCREEN } from './screen-list.ts';
import { UnknownScreen } from './unknown-screen.tsx';

const BODIES = new Map<FeatureScreen, ComponentType>([
  [LEARN_SCREEN, lazy(async () => (await import('../../course/learn/learn-screen.tsx')).LearnScreen, 'page')],
  [UNKNOWN_SCREEN, UnknownScreen],
  ...SCREENS.flatMap((screen) => (screen.load === undefined ? [] : [[screen, lazy(screen.load, 'page')] as const])),
]);

export function ScreenBody({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const Body = BODIES.get(screen);
  return Body === undefined ? null : <Body />;
}
