/** What the log did to the store, and what was typed and printed, kept up with the run. */
import { alongRun } from '#ui/along-run.ts';
import { extendEtcdHistory, extendMemberLogs } from '../view/index.ts';

export const useEtcdHistory = alongRun(extendEtcdHistory);

export const useMemberLogs = alongRun(extendMemberLogs);
