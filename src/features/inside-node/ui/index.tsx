/** The Inside view of the stage, and the Source panel, which shows where each part is in the source. Both describe etcd's Raft. */
import type { FrameNumber } from '#sim';
import { EtcdOnly } from '#ui/controls/etcd-only.tsx';
import { Inside } from './inside.tsx';
import { SourcePanel } from './source-panel.tsx';
import { SubstepList } from './substep-list.tsx';

export function View() {
  return (
    <EtcdOnly isPanel>
      <Inside />
    </EtcdOnly>
  );
}

export function Panel() {
  return (
    <EtcdOnly isPanel>
      <SourcePanel />
    </EtcdOnly>
  );
}

export function InsideSummary({ number }: { readonly number: FrameNumber }) {
  return (
    <EtcdOnly>
      <SubstepList number={number} />
    </EtcdOnly>
  );
}
