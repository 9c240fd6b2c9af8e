/** The steps at which etcd's Raft, which the core follows, differs from the algorithm in the paper. */
export { differenceAt, differenceText } from './differences.ts';
