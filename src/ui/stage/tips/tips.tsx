/** One tooltip for the page. It explains the element that is pointed at, touched or focused. */

import type { ReactNode } from 'react';
import { useAsked } from './asked.ts';
import { OpenTip } from './open-tip.tsx';

export function Tips(): ReactNode {
  const asked = useAsked();
  return asked !== undefined && <OpenTip key={asked.turn} element={asked.element} />;
}
