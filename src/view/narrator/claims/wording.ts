/** The words that a language must supply for the claims. */
import type { ClientOp } from '#node';
import type { Entry, MessageType, NodeId } from '#raft';
import type { PropertyName } from '#sim';
import type { MachineState } from '../../faults/node-faults.ts';
import type { Way } from '../../summary/facts.ts';
import type { Claim } from './claim.ts';
import type { Request } from './requests.ts';

/** The names that the rest of the page uses too, in the same language. */
export interface Names {
  /** Such as `x=7`, or "the read of x". */
  request(request: Request): string;
  op(op: ClientOp): string;
  /** Returns undefined unless the entry holds a write. */
  write(entry: Entry | undefined): string | undefined;
  message(type: MessageType): string;
  property(property: PropertyName): string;
  fault(state: MachineState): string;
  links(ways: readonly Way[]): readonly string[];
  /** Returns undefined in a cluster without sites. */
  site(node: NodeId): string | undefined;
  clause(claim: Claim): string;
}

/** Each claim is worded as a clause, without a full stop, so that a headline can join two. */
export type Clauses<Facts> = { readonly [Type in keyof Facts]: (claim: Readonly<Facts[Type]>, names: Names) => string };
