import { useFrame } from '#ui/session-context.tsx';
import { CallView } from './call-view.tsx';

export function Panel() {
  return <CallView frame={useFrame()} />;
}
