/** The features of the page, a line each. One that is taken away here is gone, and so may be its folder. */
export { CALLS } from './calls/about.ts';
export { CREATE } from './create/about.ts';
export { DISK_VIEW } from './disk-view/about.ts';
export { EMBED } from './embed/about.ts';
export { ETCD } from './etcd/about.ts';
export { EXPERIMENTS } from './experiments/about.ts';
export { EXPORT } from './export/about.ts';
export { FIGURES } from './figures/about.ts';
export { HOMEWORK } from './homework/about.ts';
export { INSIDE_NODE } from './inside-node/about.ts';
export { OWN_RAFT } from './own-raft/about.ts';
export { PRESENT } from './present/about.ts';
export { RAFTEXAMPLE } from './raftexample/about.ts';
export { REGIONS } from './regions/about.ts';
export { SERVER_LOGS } from './server-logs/about.ts';
