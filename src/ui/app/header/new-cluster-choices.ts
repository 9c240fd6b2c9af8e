/** Holds what the user has chosen in New cluster, and derives the cluster from it. */
import { useState } from 'react';
import { type ClusterSetup, NEW_CLUSTER, programDefaults } from '#sim';
import { clusterWithSites, draftOf, isRetimed, retimed, type SiteDraft, withoutLearners } from '#view/sites';
import { withStickiness } from '../../state/commands/election-options.ts';
import { type Groups, ONE_GROUP, setupOf } from './even-regions.ts';
import { type ClusterKind, serverOptions } from './new-cluster-fields.tsx';

const FIRST_GROUPS: Groups = { ...ONE_GROUP, count: 3 };

/** What is asked here, and begins as it is in the cluster that is open; all else is as in the default cluster. */
const ASKED = [
  'voters',
  'learners',
  'tick',
  'electionTick',
  'heartbeatTick',
  'latency',
  'preVote',
  'checkQuorum',
  'leaseReads',
  'asyncStorageWrites',
  'snapshotEvery',
  'catchUpEntries',
  'maxInflightMsgs',
  'segmentBytes',
  'clientRetries',
  'etcd',
  'quotaBytes',
  'compactionRetention',
  'compactionRevisions',
] as const satisfies readonly (keyof ClusterSetup)[];

/** Of its server, version 3.6: one tick a heartbeat. */
const AS_ETCD = {
  tick: 100_000,
  electionTick: 10,
  heartbeatTick: 1,
  preVote: true,
  checkQuorum: true,
  leaseReads: false,
  asyncStorageWrites: false,
  maxSizePerMsg: 1_048_576,
  maxInflightMsgs: 512,
  snapshotEvery: 10_000,
  catchUpEntries: 5_000,
} as const satisfies Partial<ClusterSetup>;

interface Choices {
  readonly options: ClusterSetup;
  readonly kind: ClusterKind;
  readonly prefersPaper: boolean;
  readonly hasPaperMembership: boolean;
  readonly isManual: boolean;
  readonly groups: Groups;
  readonly sites: SiteDraft | undefined;
  /** The user has chosen the election timeout, so the distances between the sites do not raise it. */
  readonly keepsTimeout: boolean;
}

export interface NewCluster extends Choices {
  readonly isPaper: boolean;
  /** What **Create** opens. */
  readonly cluster: ClusterSetup;
  readonly defaults: ClusterSetup;
  /** The cluster as the user has chosen it, before its timeout is raised. */
  readonly unraised: ClusterSetup;
  change(choices: Partial<Choices>): void;
  choose(options: Partial<ClusterSetup>): void;
  chooseKind(kind: ClusterKind): void;
  chooseStickiness(isOn: boolean): void;
  chooseEtcdDefaults(): void;
  reset(): void;
}

const defaultsOf = (isEtcd: boolean): ClusterSetup => ({ ...NEW_CLUSTER, ...serverOptions(isEtcd) });

function firstChoices(open: ClusterSetup): Choices {
  // A timeout that the form chose for the open cluster's sites follows the sites again.
  const wasRetimed = open.sites !== undefined && isRetimed(open, defaultsOf(open.etcd));
  return {
    options: {
      ...NEW_CLUSTER,
      ...Object.fromEntries(ASKED.map((option) => [option, open[option]])),
      ...(open.leaderStickiness && { leaderStickiness: true }),
      ...(wasRetimed && timingOf(defaultsOf(open.etcd))),
    },
    kind: open.etcd ? 'etcd' : 'raft',
    prefersPaper: open.algorithm === 'paper',
    hasPaperMembership: open.membership === 'paper',
    isManual: false,
    groups: FIRST_GROUPS,
    sites: draftOf(open),
    keepsTimeout: open.sites !== undefined && !wasRetimed,
  };
}

/** The form begins with the options of the `open` cluster. */
export function useNewCluster(open: ClusterSetup): NewCluster {
  const [choices, setChoices] = useState(() => firstChoices(open));
  const update = (changeOf: (before: Choices) => Partial<Choices>): void => setChoices((before) => ({ ...before, ...changeOf(before) }));
  const { options, kind, groups } = choices;
  const isPaper = choices.prefersPaper && kind === 'raft';
  const withGroups = { ...options, ...(kind === 'regions' && setupOf(groups, options.voters)) };
  const plain = isPaper ? paperCluster(options) : coreCluster(withGroups, kind === 'raft' && choices.hasPaperMembership);
  const sites = kind === 'regions' ? undefined : choices.sites && (isPaper ? withoutLearners(choices.sites) : choices.sites);
  const unraised = sites ? clusterWithSites(plain, sites) : plain;
  const cluster = retimed(unraised, choices.keepsTimeout);
  const defaults = defaultsOf(kind === 'etcd');
  return {
    ...choices,
    options: { ...options, ...timingOf(cluster), ...(cluster.sites && { sites: cluster.sites }) },
    ...{ sites, isPaper, cluster, defaults, unraised },
    change: (changed) => update(() => changed),
    choose: (changed) =>
      update((before) => ({
        options: { ...before.options, ...changed },
        keepsTimeout: before.keepsTimeout || 'electionTick' in changed,
      })),
    chooseKind(next: ClusterKind): void {
      const isEtcd = next === 'etcd';
      const ofServer = { options: withStickiness({ ...options, ...serverOptions(isEtcd) }, false), keepsTimeout: false };
      update(() => ({ kind: next, ...(options.etcd !== isEtcd && ofServer) }));
    },
    chooseStickiness: (isOn) => update((before) => ({ options: withStickiness(before.options, isOn) })),
    chooseEtcdDefaults: () => update((before) => ({ options: { ...before.options, ...AS_ETCD }, keepsTimeout: false })),
    reset: () =>
      update((before) => ({
        options: { ...defaults, voters: options.voters },
        hasPaperMembership: false,
        isManual: false,
        groups: { ...FIRST_GROUPS, count: groups.count },
        sites: before.sites && withoutLearners(before.sites),
        keepsTimeout: false,
      })),
  };
}

function coreCluster(chosen: ClusterSetup, hasPaperMembership: boolean): ClusterSetup {
  // The dialog has fields for the program's other defaults.
  return { ...chosen, ...(programDefaults(chosen).faithful && { faithful: true }), ...(hasPaperMembership && { membership: 'paper' }) };
}

/** Takes only what `PaperFields` shows. The other options keep their values in the dialog, in case the user switches back. */
function paperCluster({ voters, tick, electionTick, heartbeatTick, latency, clientRetries, snapshotEvery }: ClusterSetup): ClusterSetup {
  const snapshots = { snapshots: true, snapshotEvery } as const;
  return { ...NEW_CLUSTER, voters, tick, electionTick, heartbeatTick, latency, clientRetries, ...snapshots, algorithm: 'paper' };
}

function timingOf({ electionTick, heartbeatTick }: ClusterSetup): Pick<ClusterSetup, 'electionTick' | 'heartbeatTick'> {
  return { electionTick, heartbeatTick };
}
