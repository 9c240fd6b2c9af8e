/** The marks over the logs. The first picture has none, so they load together afterwards. */
export { LogProgress } from './log-progress.tsx';
export { QuorumLine } from './quorum-line.tsx';
