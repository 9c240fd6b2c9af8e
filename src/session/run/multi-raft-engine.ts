/** The engine for clusters with regions. It is a module of its own so that it stays out of the first page. */
import { LocalHost, type NodeConfig } from '#node';
import { worldOf } from '#sim';

export const MULTI_RAFT_ENGINE = { createWorld: worldOf, createHost: (config: NodeConfig) => new LocalHost(config) };
