/**
 * The simulation: network, disks' timing and virtual clock as pure values, and the frames that come of them.
 *
 * In goes a cluster and a seed, then commands and what machines answered; out come events (whom to ask what) and frames. Time is
 * a whole number of microseconds; chance comes from the seed alone; so the same scenario gives the same frames everywhere.
 */
export { type CallRecord, CallRecords } from './call-records.ts';
export { CALLS_SHOWN } from './calls.ts';
export type {
  Command,
  CommandType,
  Filter,
  FrameNumber,
  HeartbeatWay,
  ManualCommand,
  MessageId,
  NetworkCommand,
  PlacementReach,
  VirtualTime,
} from './command.ts';
export { DAMAGE_PLACES, DISK_FILE, HEARTBEAT_WAYS, loadedBytes, PLACEMENT_REACHES, SENT_TYPES, TICK_PER_MILLE } from './command.ts';
export { COMMANDS, type CommandOf, type CommandWith, hasScope, isFigure2Command, needsStartedNode } from './command-table.ts';
export type {
  CallStatus,
  ClientCall,
  CommandNote,
  Flight,
  FlightStatus,
  Frame,
  FrameEvent,
  LinkView,
  LogView,
  LossReason,
  MachineFaults,
  NodeView,
  PropertyName,
  Refused,
  Violation,
} from './frame.ts';
export { sentBy, stillTrue } from './frames.ts';
export type { GivenEntry, GivenLeader, GivenLogs, GivenRow } from './given.ts';
export { GIVEN_LIMITS, GIVEN_TEXT } from './given.ts';
export { finish, mixText } from './hash.ts';
export { LeaderGaps } from './leader-gaps.ts';
export { LocalRun, type LocalRunOptions, type RunOptions } from './local-run.ts';
export { changesIn, emptyLog, entriesOf, entryAt, firstIndexOf, foldLog, hasChangeAfter, lastIdOf, lastIndexOf } from './log-view.ts';
export { foldNode, Machine, tickOf, unborn } from './machine.ts';
export { deliverableFlights, hasManualMode } from './manual-mode.ts';
export type { EventKind, Happening, KeyEvents, Moment, MomentType, Pace, RegionScene, StopEvents, StoreChange } from './moments/index.ts';
export {
  abortedTarget,
  crossing,
  happeningIn,
  hasUnsavedState,
  isSplitVote,
  MOMENTS,
  Moments,
  nodeIn,
  paceOf,
  RegionEvents,
  refusesRequest,
  Stops,
  speedAt,
  storeChanges,
} from './moments/index.ts';
export { isLivenessProperty } from './monitors/liveness-properties.ts';
export { Monitors } from './monitors/monitors.ts';
export { partAt } from './network/flights.ts';
export { lastAtMost } from './ordered.ts';
export { pairKey } from './pair-key.ts';
export { Alignment, type Anchor, type GrowingRun, mapPair, otherSide, type Pair, SIDES, type Side } from './paired/alignment.ts';
export { type Difference, firstDifference } from './paired/first-difference.ts';
export { optionAgainstPaper } from './paper-options.ts';
export { POINTED_PANELS, POINTED_PARTS, type Point, type PointedPanel, type PointedPart, type StoryTopic } from './point.ts';
export type { Half } from './quorum.ts';
export { decides, halvesOf, hasMajority, quorumIndex, quorumSizeWith, storedOn } from './quorum.ts';
export { type HttpExchange, isRaftexampleCommand } from './raftexample.ts';
export type { Ended, Operator, Reason, Refusal } from './regions/placement/operator.ts';
export type { PlacementRules, Scheduler } from './regions/placement/rules.ts';
export type { StepName } from './regions/placement/steps.ts';
export type { PlacementView } from './regions/placement/view.ts';
export { regionFrame } from './regions/region-frame.ts';
export type { Role } from './role.ts';
export { leaderOf, nodeOf, ROLES, roleOf } from './role.ts';
export type { ChangeId } from './rule-change.ts';
export { CHANGE_IDS, CHANGE_NEEDS_SNAPSHOTS, followsRaft } from './rule-change.ts';
export { type History, RunHistory } from './run-history.ts';
export type { ClusterSetup, Keys, RegionSetup } from './setup.ts';
export {
  DEFAULT_SETUP,
  foundingConf,
  foundingIds,
  foundingKeys,
  isThere,
  LIMITS,
  NEW_CLUSTER,
  NEW_REGIONS,
  nodeConfig,
  optionAgainstGiven,
  regionOfKey,
  regionSetup,
} from './setup.ts';
export { Simulation } from './simulation.ts';
export { staleReadsIn } from './stale-reads.ts';
export { hasSteadyClient, isSteadyWrite } from './steady-client.ts';
export { STREAM, stream } from './streams.ts';
export { prepareWorld, worldOf } from './world.ts';
export type { SimEvent, SimulationOptions, Upcoming, World } from './world-types.ts';
