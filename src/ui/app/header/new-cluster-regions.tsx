/** The fields of many Raft groups on the nodes of a new cluster. */

import { Option } from '../../controls/screens/option.tsx';
import { useText } from '../../session-context.tsx';
import { type Groups, MOST_GROUPS } from './even-regions.ts';
import { Count } from './new-cluster-fields.tsx';

interface GroupFieldsProps {
  readonly groups: Groups;
  readonly voters: number;
  readonly choose: (change: Partial<Groups>) => void;
}

export function GroupCount({ groups: { count }, choose }: Omit<GroupFieldsProps, 'voters'>) {
  const { newCluster: words } = useText();
  return (
    <Count
      label={words.groups}
      hint={words.groupsMean}
      value={count}
      low={2}
      high={MOST_GROUPS}
      onChange={(more) => choose({ count: more })}
    />
  );
}

export function GroupFields({ groups: { hibernate, placement, zones }, voters, choose }: GroupFieldsProps) {
  const { newCluster: words } = useText();
  return (
    <>
      <Option label={words.hibernate} hint={words.hibernateMeans} value={hibernate} onChange={(on) => choose({ hibernate: on })} />
      <Option label={words.placement} hint={words.placementMeans} value={placement} onChange={(on) => choose({ placement: on })} />
      {placement && (
        <Count
          label={words.zones}
          hint={words.zonesMean}
          value={zones}
          low={1}
          high={Math.max(1, voters)}
          onChange={(more) => choose({ zones: more })}
        />
      )}
    </>
  );
}
