/** What stands on a node's disk at the frame shown. */

import { useEffect, useState } from 'react';
import type { DiskPicture } from '#session';
import { isMoving } from '#session';
import { useFrame, useSession, useSessionState } from '../../session-context.tsx';

/**
 * Read anew when the frame or the node is another; while playing, and until the new one is read, the last one stays. Undefined before the
 * node's first start, and before the first is read.
 */
export function useDiskPicture(node: number): DiskPicture | undefined {
  const session = useSession();
  const frame = useFrame();
  const playing = useSessionState(isMoving);
  const ready = useSessionState((state) => state.status === 'ready');
  const [last, setLast] = useState<{ readonly node: number; readonly picture: DiskPicture | undefined }>();
  const isKnown = last?.node === node;
  const isDue = !isKnown || (!playing && ready);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the frame is what the picture is of.
  useEffect(() => {
    if (!isDue) return undefined;
    let isWanted = true;
    const read = async () => {
      const picture = await session.disk(node, () => isWanted);
      if (isWanted) setLast({ node, picture });
    };
    void read();
    return () => {
      isWanted = false;
    };
  }, [session, frame, node, isDue]);
  return isKnown ? last.picture : undefined;
}
