/** What a breakpoint may be about, as fields of a form. */

import { useTypeName } from '../../controls/notices/type-names.ts';
import { NumberInput } from '../../controls/number-input.tsx';
import { useFrame, useSetup, useText } from '../../session-context.tsx';
import type { BreakpointDraft } from './breakpoint-draft.ts';
import styles from './time.module.css';

interface FieldProps<T> {
  readonly label: string;
  readonly value: T;
  readonly onChange: (value: T) => void;
}

const ROLES_OFFERED = ['leader', 'candidate', 'pre-candidate', 'follower', 'learner', 'down', 'stopped'] as const;
const MESSAGES_OFFERED = [
  'MsgApp',
  'MsgAppResp',
  'MsgVote',
  'MsgVoteResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgSnap',
  'MsgProp',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgTimeoutNow',
  'MsgTransferLeader',
] as const satisfies readonly BreakpointDraft['message'][];

export function RoleField({ label, value, onChange }: FieldProps<BreakpointDraft['role']>) {
  const { role } = useText().screen;
  const isEtcd = useSetup().algorithm === undefined;
  return (
    <Choice label={label} value={value} onChange={(wanted) => onChange(ROLES_OFFERED.find((each) => each === wanted) ?? 'leader')}>
      {ROLES_OFFERED.filter((each) => isEtcd || (each !== 'pre-candidate' && each !== 'learner')).map((each) => (
        <option key={each} value={each}>
          {role[each]}
        </option>
      ))}
    </Choice>
  );
}

export function NodeField({ label, value, onChange }: FieldProps<number>) {
  const { screen, breakpoints } = useText();
  const { nodes } = useFrame();
  return (
    <Choice label={label} value={String(value)} onChange={(wanted) => onChange(Number(wanted))}>
      <option value="0">{breakpoints.anyNode}</option>
      {nodes.map(({ id }) => (
        <option key={id} value={id}>
          {screen.node(id)}
        </option>
      ))}
    </Choice>
  );
}

/** The empty value stands for any message. */
export function MessageField({ label, value, onChange }: FieldProps<BreakpointDraft['message']>) {
  const { breakpoints } = useText();
  const nameOf = useTypeName();
  return (
    <Choice label={label} value={value} onChange={(wanted) => onChange(MESSAGES_OFFERED.find((each) => each === wanted) ?? '')}>
      <option value="">{breakpoints.anyMessage}</option>
      {MESSAGES_OFFERED.filter((each) => nameOf(each) !== undefined).map((each) => (
        <option key={each} value={each}>
          {nameOf(each)}
        </option>
      ))}
    </Choice>
  );
}

export function NumberField({ label, value, onChange }: FieldProps<number>) {
  return (
    <label className={styles.field}>
      <span>{label}</span>
      <NumberInput className={styles.input} name={label} range={{ least: 1, most: 999_999 }} value={value} onChange={onChange} />
    </label>
  );
}

function Choice({ label, value, onChange, children }: FieldProps<string> & { readonly children: React.ReactNode }) {
  return (
    <label className={styles.field}>
      <span>{label}</span>
      <select className={styles.input} value={value} onChange={(event) => onChange(event.target.value)}>
        {children}
      </select>
    </label>
  );
}
