/** The input and the result of `transferCommands`. */
import type { NodeId } from '#raft';
import type { Command, CommandNote, Frame, FrameNumber, RunOptions } from '#sim';
import type { Scenario } from '../scenario.ts';

/** A scenario with its frames from 0, at least up to its last command. */
export interface PlayedRun {
  readonly scenario: Scenario;
  readonly frames: readonly Frame[];
}

/** `left-out`: the caller asked for that. `too-long`: the changed run reached a limit first. Otherwise the note of the command's frame. */
export type NotRepeatedReason = CommandNote | 'left-out' | 'too-long';

/**
 * The effect of another cluster size on a command:
 * - `joined`, `left`: the largest side of its partition has gained or lost these nodes.
 * - `equal-sides`: its partition has no largest side for these added nodes.
 * - `bridged`: it cuts the last link between two sides, which these added nodes still connect.
 * - `other-node`: it concerns these nodes, which are missing or whose numbers belong to other nodes.
 *
 * In the last three cases the command is given unchanged, but no longer means the same.
 */
export interface SizeEffect {
  readonly type: 'joined' | 'left' | 'equal-sides' | 'bridged' | 'other-node';
  readonly nodes: readonly NodeId[];
}

/** A node that a command names or cuts off, and that is the leader in only one of the runs. */
export interface OtherRole {
  readonly node: NodeId;
  /** It leads in the changed run, and not in the original. */
  readonly isLeaderHere: boolean;
  /** The run in which it does not lead has no leader with a majority at that moment. */
  readonly isOtherLeaderless: boolean;
}

export interface TransferredCommand {
  /** The command as the original run has it. */
  readonly command: Command;
  readonly sourceFrame: FrameNumber;
  /** The command's frame in the changed run. If the run lacks the command, the frame after which it would have been given. */
  readonly frame: FrameNumber;
  /** The changed scenario has the command, whether or not it had an effect. */
  readonly isGiven: boolean;
  /** Undefined if the command was repeated. One whose node cannot take it stays in the scenario, without effect. */
  readonly notRepeated: NotRepeatedReason | undefined;
  /** Set if a request to the leader went to this other node, which is the changed run's leader. */
  readonly redirectedTo: NodeId | undefined;
  /** Set only if the command was repeated, and not redirected. */
  readonly otherRole: OtherRole | undefined;
  /** Set only if the command was repeated. */
  readonly sizeEffect: SizeEffect | undefined;
}

export interface Transfer extends PlayedRun {
  readonly source: PlayedRun;
  /** One for each command of the original run, in order. */
  readonly commands: readonly TransferredCommand[];
  /** The node whose first timeout was shortened, so that it wins the first election in both runs. */
  readonly keptLeader: NodeId | undefined;
  /** Returns the frame of the changed run that corresponds to one of the original. It never decreases. */
  counterpartOf(frame: FrameNumber): FrameNumber;
}

export interface TransferOptions extends RunOptions {
  /** The position of a command to leave out, from 0. */
  readonly without?: number | undefined;
  /** A client's request to the original's leader goes to the changed run's leader, whichever node that is. */
  readonly redirectsRequests?: boolean | undefined;
}
