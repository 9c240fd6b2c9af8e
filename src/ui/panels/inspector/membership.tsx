/** Who is in the cluster, as the leader knows it, and the changes that Raft can make to that. */

import { type ReactNode, useState } from 'react';
import type { ConfChangeTransition, ConfChangeType, ConfState, NodeId } from '#raft';
import { type Command, type Frame, leaderOf } from '#sim';
import { ActionButton, CommandButton } from '../../actions/buttons.tsx';
import { useActionContext } from '../../actions/context.ts';
import { JOINING_ACTIONS, refusalByEtcd } from '../../actions/membership-actions.ts';
import { useFrame, useText } from '../../session-context.tsx';
import { useIsForbidden } from '../../state/commands/allowed-commands.ts';
import { usePicks } from '../../state/commands/picks.ts';
import styles from './panels.module.css';

const TRANSITIONS: readonly ConfChangeTransition[] = [
  'ConfChangeTransitionAuto',
  'ConfChangeTransitionJointImplicit',
  'ConfChangeTransitionJointExplicit',
];

const LEAVE_JOINT = { type: 'conf-change', node: 1, changes: [], transition: 'ConfChangeTransitionAuto', v1: false } as const;

export function Membership() {
  const { members, network } = useText();
  const frame = useFrame();
  const leader = leaderOf(frame);
  const picks = usePicks();
  const isForbidden = useIsForbidden();
  const [transition, setTransition] = useState<ConfChangeTransition>('ConfChangeTransitionAuto');
  const changeButton = (type: ConfChangeType, label: string): ReactNode => {
    const changes = picks.map((nodeId) => ({ type, nodeId }));
    const [refusal] = changes.flatMap((change) => refusalByEtcd(frame, change) ?? []);
    const isPossible = leader !== undefined && picks.length > 0 && refusal === undefined;
    const command: Command | undefined = isPossible ? { type: 'conf-change', node: leader.id, changes, transition, v1: false } : undefined;
    return (
      <CommandButton command={command} title={refusal && network.menu.whyNot[refusal]}>
        {label}
      </CommandButton>
    );
  };
  if (isForbidden(LEAVE_JOINT) && isForbidden({ ...LEAVE_JOINT, node: 2 })) return null;
  return (
    <section>
      <h3 className={styles.subtitle}>{members.title}</h3>
      {leader === undefined ? <p className={styles.hint}>{members.noLeader}</p> : <Configuration conf={leader.conf} />}
      {leader !== undefined && picks.length === 0 && <p className={styles.hint}>{members.pickFirst}</p>}
      <div className={styles.actions}>
        {changeButton('ConfChangeAddNode', members.toVoters)}
        {changeButton('ConfChangeAddLearnerNode', members.toLearners)}
        {changeButton('ConfChangeRemoveNode', members.remove)}
        {leader !== undefined && leader.conf.votersOutgoing.length > 0 && (
          <CommandButton command={{ ...LEAVE_JOINT, node: leader.id }}>{members.leaveJoint}</CommandButton>
        )}
      </div>
      <label className={styles.hint}>
        {members.how}{' '}
        <select
          className={styles.choice}
          value={transition}
          onChange={(event) => setTransition(event.currentTarget.value as ConfChangeTransition)}
        >
          {TRANSITIONS.map((each) => (
            <option key={each} value={each}>
              {members.transition[each]}
            </option>
          ))}
        </select>
      </label>
    </section>
  );
}

/** The changes that would take one node into the leader's configuration, or from learner to voter. */
export function MembershipActions({ node, frame }: { readonly node: NodeId; readonly frame: Frame }): ReactNode {
  const text = useText();
  const context = useActionContext(node);
  if (leaderOf(frame) === undefined) return null;
  return JOINING_ACTIONS.filter(({ fits }) => fits?.(context)).map((action) => (
    <ActionButton key={action.label(text)} action={action} node={node}>
      {action.label(text)}
    </ActionButton>
  ));
}

function Configuration({ conf }: { readonly conf: ConfState }) {
  const { members } = useText();
  const { voters, votersOutgoing, learners } = conf;
  return (
    <>
      <p>{votersOutgoing.length > 0 ? members.joint(voters, votersOutgoing) : members.voters(voters)}</p>
      {learners.length > 0 && <p>{members.learners(learners)}</p>}
    </>
  );
}
