/** Shows the client of the last command on the ring: the members that it has tried, in order, and its command. */

import { useWords } from '#ui/feature-text.ts';
import { useShowClientRoute } from '#ui/kit/ring.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import { clientWay, typedLast } from '../view/index.ts';
import { useEtcdHistory } from './use-etcd.ts';

export function OnStage(): null {
  const session = useSession();
  const frame = useFrame();
  const { etcd: words } = useWords(ETCD_WORDS);
  const { told } = useEtcdHistory();
  const frameAt = (number: number) => session.frame(number);
  const tries = clientWay(told, frame, frameAt);
  const typed = typedLast(told, frame, frameAt);
  const { port = 2379, speaks = 'gRPC' } = typed?.address ?? {};
  const attempts = tries.map(({ node, number, state }) => ({
    node,
    number,
    hasFailed: state === 'unreachable' || state === 'silent',
    // The arrow of a response is green, and a timeout has no response at all.
    hasResponded: state === 'answered' && !typed?.hasError,
  }));
  const name = typed?.name ?? speaks;
  useShowClientRoute(tries.length === 0 ? undefined : { name, description: words.way(tries, speaks, port), attempts });
  return null;
}
