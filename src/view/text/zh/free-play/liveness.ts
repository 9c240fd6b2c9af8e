import type { Words } from '../../catalogue.ts';
import type { LIVENESS_EN } from '../../en/free-play/liveness.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';

import { oneOf } from './phrases.ts';

export const LIVENESS_ZH: Words<typeof LIVENESS_EN> = {
  noneElectable: '无法选出领导者。',
  noSuccessor: (leaders) => tight(`${some(leaders)} 无法提交，其他节点也无法当选。`),
  noMajority: '没有节点能连通多数派。',
  staleHubs: (hubs, ahead) =>
    tight(`只有${some(hubs)} 能连通多数派，而其日志${ahead.length === 0 ? '已经落后' : `落后于${some(ahead)}`}。`),
  quietHubs: (hubs, leaders) => tight(`只有${some(hubs)} 能连通多数派，但仍能收到${some(leaders)} 的消息，因此不会发起选举。`),
  quiet: (ids, leaders) => tight(`${some(ids)} 仍能收到${some(leaders)} 的消息，因此不会发起选举。`),
  quietAndStale: (ids, leaders, hubs) =>
    tight(`${some(ids)} 仍能收到${some(leaders)} 的消息，因此不会发起选举；${some(hubs)} 能连通多数派，但其日志已经落后。`),
  alsoStale: (hubs) => tight(`${some(hubs)} 也能连通多数派，但其日志已经落后。`),
  ignored: (voters, leaders, hubs) => tight(`${some(voters)} 仍能收到${some(leaders)} 的消息，因此拒绝为${some(hubs)} 投票。`),
  noLeaderLasts: (deaf) => tight(`没有领导者能长久在任：无论谁当选，${oneOf(deaf)} 都收不到它的消息，于是超时并引发选举。`),
};
