import { useView } from '../current-view.ts';
import { useIsEditingLogs } from './log/editing.ts';

/** True while the editor of given logs fills the stage. It has no run to narrate, and no running node to give commands to. */
export function useIsEditorShown(): boolean {
  const { name } = useView();
  return useIsEditingLogs() && name === 'logs';
}
