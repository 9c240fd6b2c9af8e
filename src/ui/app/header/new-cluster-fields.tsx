/** The fields of a new cluster. */
import { type ReactNode, useId } from 'react';
import { type ClusterSetup, ignoresRivals, LIMITS, NEW_CLUSTER, programDefaults } from '#sim';
import { NumberInput } from '../../controls/number-input.tsx';
import { Field } from '../../controls/screens/field.tsx';
import { Option } from '../../controls/screens/option.tsx';
import { useText } from '../../session-context.tsx';
import styles from './new-cluster-dialog.module.css';

const MOST_RETRIES = 9;
const MOST_SNAPSHOT_EVERY = 10_000;
const MOST_CATCH_UP_ENTRIES = 1_000_000;
const MOST_INFLIGHT_MESSAGES = 4_096;
const SEGMENTS = [1_024, 4_096, 16_384, 65_536] as const;
/** Of a database that is full soon: 1 GiB, in KiB. */
const MOST_QUOTA = 1_048_576;
const KIB = 1_024;
/** Milliseconds. */
const MOST_TIMEOUT = 10_000;
const MOST_LATENCY = 2_000;
/** Ticks of a millisecond, so that any times can be chosen. */
const TICK = 1_000;

const SECOND = 1_000_000;
const MOST_REVISIONS = 1_000_000;
const ETCD_DEFAULTS = { quotaBytes: 0, compactionRetention: 0, compactionRevisions: 0, manualStart: false } as const;

/** Returns the timing and the Raft options of etcd 3.6, or else those of a cluster without etcd. */
function raftDefaults(isEtcd: boolean): Partial<ClusterSetup> {
  const { tick, electionTick, heartbeatTick, preVote, checkQuorum, leaseReads } = { ...NEW_CLUSTER, ...programDefaults({ etcd: isEtcd }) };
  return isEtcd
    ? { tick: 1_000, electionTick: 1_000, heartbeatTick: 100, preVote, checkQuorum, leaseReads: false }
    : { tick, electionTick, heartbeatTick, preVote, checkQuorum, leaseReads };
}

/** Returns the options that change when the nodes begin or cease to run an etcd server. */
export function serverOptions(isEtcd: boolean): Partial<ClusterSetup> {
  return { etcd: isEtcd, ...ETCD_DEFAULTS, ...raftDefaults(isEtcd) };
}

const KINDS = ['raft', 'etcd', 'regions'] as const;
export type ClusterKind = (typeof KINDS)[number];

export function KindField({ kind, onChange }: { readonly kind: ClusterKind; readonly onChange: (kind: ClusterKind) => void }): ReactNode {
  const { newCluster: words } = useText();
  const name = useId();
  return (
    <div className={styles.kinds} role="radiogroup" aria-label={words.kind}>
      {KINDS.map((each) => (
        <label key={each} data-chosen={each === kind}>
          <input type="radio" name={name} checked={each === kind} onChange={() => onChange(each)} />
          <strong>{words.kinds[each].title}</strong> <small>{words.kinds[each].about}</small>
        </label>
      ))}
    </div>
  );
}

interface FieldsProps {
  readonly chosen: ClusterSetup;
  readonly choose: (change: Partial<ClusterSetup>) => void;
}

interface ClusterFieldsProps extends FieldsProps {
  readonly hasLearners: boolean;
  readonly onStickiness: (isOn: boolean) => void;
}

export function ClusterFields({ chosen, choose, hasLearners, onStickiness }: ClusterFieldsProps): ReactNode {
  const { newCluster: words } = useText();
  const { voters, learners, preVote, checkQuorum, leaseReads, asyncStorageWrites, segmentBytes, etcd } = chosen;
  return (
    <>
      {hasLearners && (
        <Count
          label={words.learners}
          hint={words.learnersMean}
          value={learners}
          high={Math.max(0, LIMITS.machines - voters)}
          reason={words.tooManyNodes(LIMITS.machines)}
          onChange={(count) => choose({ learners: count })}
        />
      )}
      <Times chosen={chosen} choose={choose} />
      <Option label={words.preVote} hint={words.preVoteMeans} value={preVote} onChange={(on) => choose({ preVote: on })} />
      {!etcd && (
        <Option
          label={words.leaderStickiness}
          hint={words.leaderStickinessMeans}
          value={ignoresRivals(chosen)}
          disabled={checkQuorum}
          onChange={onStickiness}
        />
      )}
      <Option
        label={words.checkQuorum}
        hint={words.checkQuorumMeans}
        value={checkQuorum}
        onChange={(on) => choose({ checkQuorum: on, leaseReads: on && leaseReads })}
      />
      <Option
        label={words.leaseReads}
        hint={words.leaseReadsMean}
        value={leaseReads}
        onChange={(on) => choose({ leaseReads: on, checkQuorum: on || checkQuorum })}
      />
      <Option
        label={words.asyncStorageWrites}
        hint={words.asyncStorageWritesMean}
        value={asyncStorageWrites}
        onChange={(on) => choose({ asyncStorageWrites: on })}
      />
      <SnapshotInterval chosen={chosen} choose={choose} />
      <CatchUpFields chosen={chosen} choose={choose} />
      {etcd && <EtcdFields chosen={chosen} choose={choose} />}
      <Segment value={segmentBytes} onChange={(bytes) => choose({ segmentBytes: bytes })} />
      <Retries chosen={chosen} choose={choose} />
    </>
  );
}

/** The options that the paper's algorithm has. */
export function PaperFields({ chosen, choose }: FieldsProps) {
  return (
    <>
      <Times chosen={chosen} choose={choose} />
      <SnapshotInterval chosen={chosen} choose={choose} />
      <Retries chosen={chosen} choose={choose} />
    </>
  );
}

export function AlgorithmField({ isPaper, onChange }: { readonly isPaper: boolean; readonly onChange: (isPaper: boolean) => void }) {
  const { newCluster: words, screen } = useText();
  return (
    <Field label={screen.cluster.algorithm} hint={isPaper ? words.paperMeans : words.algorithm}>
      <select value={isPaper ? 'paper' : 'etcd'} onChange={({ target }) => onChange(target.value === 'paper')}>
        <option value="etcd">{screen.cluster.algorithmName}</option>
        <option value="paper">{screen.cluster.paperName}</option>
      </select>
    </Field>
  );
}

function SnapshotInterval({ chosen: { snapshotEvery }, choose }: FieldsProps): ReactNode {
  const { newCluster: words } = useText();
  return (
    <Count
      label={words.snapshotEvery}
      hint={words.snapshotEveryMeans}
      value={snapshotEvery}
      high={MOST_SNAPSHOT_EVERY}
      onChange={(entries) => choose({ snapshotEvery: entries })}
    />
  );
}

/** The options that decide how a follower catches up. */
function CatchUpFields({ chosen: { catchUpEntries, maxInflightMsgs }, choose }: FieldsProps): ReactNode {
  const { newCluster: words } = useText();
  return (
    <>
      <Count
        label={words.catchUpEntries}
        hint={words.catchUpEntriesMean}
        value={catchUpEntries}
        high={MOST_CATCH_UP_ENTRIES}
        onChange={(entries) => choose({ catchUpEntries: entries })}
      />
      <Count
        label={words.maxInflightMsgs}
        hint={words.maxInflightMsgsMean}
        value={maxInflightMsgs}
        low={1}
        high={MOST_INFLIGHT_MESSAGES}
        onChange={(messages) => choose({ maxInflightMsgs: messages })}
      />
    </>
  );
}

function Retries({ chosen: { clientRetries }, choose }: FieldsProps) {
  const { newCluster: words } = useText();
  return (
    <Count
      label={words.clientRetries}
      hint={words.clientRetriesMean}
      value={clientRetries}
      high={MOST_RETRIES}
      onChange={(times) => choose({ clientRetries: times })}
    />
  );
}

/** The two modes of automatic compaction exclude each other, so setting one clears the other. */
function EtcdFields({ chosen: { quotaBytes, compactionRetention, compactionRevisions, manualStart }, choose }: FieldsProps) {
  const { newCluster: words } = useText();
  return (
    <>
      <Count
        label={words.quota}
        hint={words.quotaMeans}
        value={quotaBytes / KIB}
        high={MOST_QUOTA}
        onChange={(size) => choose({ quotaBytes: size * KIB })}
      />
      <Count
        label={words.retention}
        hint={words.retentionMeans}
        value={compactionRetention / SECOND}
        decimals={3}
        high={LIMITS.micros / SECOND}
        onChange={(seconds) =>
          choose({ compactionRetention: Math.round(seconds * SECOND), ...(seconds > 0 && { compactionRevisions: 0 }) })
        }
      />
      <Count
        label={words.revisions}
        hint={words.revisionsMean}
        value={compactionRevisions}
        high={MOST_REVISIONS}
        onChange={(count) => choose({ compactionRevisions: count, ...(count > 0 && { compactionRetention: 0 }) })}
      />
      <Option label={words.manualStart} hint={words.manualStartMeans} value={manualStart} onChange={(on) => choose({ manualStart: on })} />
    </>
  );
}

function Times({ chosen: { tick, electionTick, heartbeatTick, latency, sites }, choose }: FieldsProps) {
  const { newCluster: words } = useText();
  const millis = (ticks: number) => (ticks * tick) / 1_000;
  const [election, heartbeat] = [millis(electionTick), millis(heartbeatTick)];
  return (
    <>
      <Count
        label={words.electionTimeout}
        hint={words.electionTimeoutMeans(election)}
        value={election}
        low={heartbeat + 1}
        high={MOST_TIMEOUT}
        onChange={(time) => choose({ tick: TICK, electionTick: time, heartbeatTick: heartbeat })}
      />
      <Count
        label={words.heartbeat}
        value={heartbeat}
        low={1}
        high={MOST_TIMEOUT}
        onChange={(time) => choose({ tick: TICK, electionTick: election, heartbeatTick: time })}
      />
      {sites === undefined && (
        <Count
          label={words.latency}
          hint={words.latencyMeans}
          value={latency / 1_000}
          high={MOST_LATENCY}
          decimals={3}
          onChange={(time) => choose({ latency: Math.round(time * 1_000) })}
        />
      )}
    </>
  );
}

interface CountProps {
  readonly label: string;
  readonly hint?: string;
  readonly value: number;
  readonly low?: number;
  readonly high: number;
  readonly decimals?: number;
  /** Explains the range when a value is wrong. */
  readonly reason?: string;
  readonly onChange: (value: number) => void;
}

export function Count({ label, hint, value, low = 0, high, decimals = 0, reason, onChange }: CountProps) {
  return (
    <Field label={label} hint={hint}>
      <NumberInput name={label} range={{ least: low, most: high, decimals }} reason={reason} value={value} onChange={onChange} />
    </Field>
  );
}

function Segment({ value, onChange }: { readonly value: number; readonly onChange: (bytes: number) => void }) {
  const { newCluster: words } = useText();
  return (
    <Field label={words.segmentBytes}>
      <select value={value} onChange={(event) => onChange(Number(event.target.value))}>
        {[...new Set([...SEGMENTS, value])].map((bytes) => (
          <option key={bytes} value={bytes}>
            {words.bytes(bytes)}
          </option>
        ))}
      </select>
    </Field>
  );
}
