/** What the panel shows, as data. */

export { addressOf, clientWay, typedLast } from './client-way.ts';
export type { Recovery, Write } from './cluster-history.ts';
export type { EtcdHistory, TerminalEvent } from './history.ts';
export { extendEtcdHistory, storeHistoryOf } from './history.ts';
export { extendDeadlines } from './lease-deadlines.ts';
export { extendMemberLogs, logFiles, type MemberLine, memberKey, timeOfDay } from './member-logs.ts';
export { largestContent, lastActiveMember, shownMembers } from './panes.ts';
export { pastedCommand, withoutPrompt } from './paste.ts';
export { askedText, idText, listedAround, problemText, storeAfter } from './real-log.ts';
export type { NamedLog } from './recording.ts';
export { recordingOf, termsOf, votedOf } from './recording.ts';
export type { StoreCell, StoreScene } from './scene.ts';
export { bytesText, cellLabel, clipped, leftOf, readAt, storeScene } from './scene.ts';
export { escapeControls, factsOf, printable, warningsOf } from './store-files.ts';
export { extendExpiries, type WatchMark, watchMarks } from './store-marks.ts';
export { foldTable, outputRuns } from './table.ts';
export type { CommandBlock, TerminalPart } from './terminal.ts';
export { commandBlocks, lacksEtcdctl, terminalAt, triesToStopMember } from './terminal.ts';
