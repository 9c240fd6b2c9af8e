/** What can be asked of a member, with etcd's names; what is not given on the wire is zero, empty or false here. */
import type { Bytes } from '../bytes.ts';

/** A whole number of 64 bits; 0n: none. */
export type LeaseId = bigint;
export type MemberId = bigint;
/** The main number of a revision: what is seen from outside. */
export type Revision = number;

export const SORT_ORDERS = ['NONE', 'ASCEND', 'DESCEND'] as const;
export const SORT_TARGETS = ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'] as const;
export const COMPARE_RESULTS = ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'] as const;
export const COMPARE_TARGETS = ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'] as const;
export const ALARMS = ['NONE', 'NOSPACE', 'CORRUPT'] as const;
export const ALARM_ACTIONS = ['GET', 'ACTIVATE', 'DEACTIVATE'] as const;

type SortOrder = (typeof SORT_ORDERS)[number];
export type SortTarget = (typeof SORT_TARGETS)[number];
export type CompareResult = (typeof COMPARE_RESULTS)[number];
export type CompareTarget = (typeof COMPARE_TARGETS)[number];
export type AlarmType = (typeof ALARMS)[number];
export type AlarmAction = (typeof ALARM_ACTIONS)[number];

/** `rangeEnd` empty: this key alone; '\0': all keys from `key` on; else the keys from `key` to before `rangeEnd`. */
export interface Span {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
}

export interface RangeRequest extends Span {
  /** 0: no limit. */
  readonly limit: number;
  /** 0 or less: the present. */
  readonly revision: Revision;
  readonly sortOrder: SortOrder;
  readonly sortTarget: SortTarget;
  readonly serializable: boolean;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  readonly minModRevision: Revision;
  readonly maxModRevision: Revision;
  readonly minCreateRevision: Revision;
  readonly maxCreateRevision: Revision;
}

export interface PutRequest {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly lease: LeaseId;
  readonly prevKv: boolean;
  readonly ignoreValue: boolean;
  readonly ignoreLease: boolean;
}

export interface DeleteRangeRequest extends Span {
  readonly prevKv: boolean;
}

/** What `target` is compared with stands in the field of its name; without one it is 0, or the empty value. */
export interface Compare extends Span {
  readonly result: CompareResult;
  readonly target: CompareTarget;
  readonly version: number | undefined;
  readonly createRevision: Revision | undefined;
  readonly modRevision: Revision | undefined;
  readonly value: Bytes | undefined;
  readonly lease: LeaseId | undefined;
}

/** One of the four. */
export interface RequestOp {
  readonly range?: RangeRequest | undefined;
  readonly put?: PutRequest | undefined;
  readonly deleteRange?: DeleteRangeRequest | undefined;
  readonly txn?: TxnRequest | undefined;
}

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

export interface CompactionRequest {
  readonly revision: Revision;
  readonly physical: boolean;
}

/** `ttl` in seconds. */
export interface LeaseGrantRequest {
  readonly ttl: number;
  readonly id: LeaseId;
}

export interface LeaseRevokeRequest {
  readonly id: LeaseId;
}

export interface AlarmRequest {
  readonly action: AlarmAction;
  readonly memberId: MemberId;
  readonly alarm: AlarmType;
}
