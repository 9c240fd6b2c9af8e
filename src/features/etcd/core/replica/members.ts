/** Who belongs to the cluster, as the applied configuration changes have it. */
import { latin1Bytes, latin1Text } from '#common';
import type { ConfChangeV2, NodeId } from '#raft';
import { ERRORS, type EtcdError } from '../api/errors.ts';
import type { MemberId } from '../api/requests.ts';
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';

export interface Member {
  readonly id: MemberId;
  /** Its name in our Raft core, whose ids are smaller numbers. */
  readonly node: NodeId;
  readonly peerUrls: readonly Bytes[];
  readonly isLearner: boolean;
  /** Empty until it has started. */
  readonly name: Bytes;
  readonly clientUrls: readonly Bytes[];
}

/** etcd allows one learner at a time. */
const MOST_LEARNERS = 1;

/** What a change of members carries along. */
export interface MemberContext {
  readonly id: MemberId;
  readonly peerUrls: readonly Bytes[];
  readonly name?: Bytes;
  readonly isLearner?: boolean;
  readonly isPromotion?: boolean;
}

export interface MembersImage {
  readonly members: readonly Member[];
  readonly removed: readonly MemberId[];
  readonly highestNode: NodeId;
}

export class Members {
  private members = new Map<MemberId, Member>();
  private removed = new Set<MemberId>();
  /** Of all that ever were members. */
  highestNode: NodeId = 0;
  /** Increases with every change. */
  version = 0;

  wasRemoved(id: MemberId): boolean {
    return this.removed.has(id);
  }

  get(id: MemberId): Member | undefined {
    return this.members.get(id);
  }

  byNode(node: NodeId): Member | undefined {
    return this.all().find((member) => member.node === node);
  }

  /** Ascending by id. */
  all(): readonly Member[] {
    return [...this.members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  voters(): readonly Member[] {
    return this.all().filter(({ isLearner }) => !isLearner);
  }

  /** Why the change would not be carried out. */
  refuse(type: ConfChangeV2['changes'][number]['type'], context: MemberContext): EtcdError | undefined {
    const known = this.members.get(context.id);
    if (this.removed.has(context.id)) return ERRORS.memberNotFound;
    if (type === 'ConfChangeRemoveNode') return known === undefined ? ERRORS.memberNotFound : undefined;
    if (context.isPromotion) {
      if (known === undefined) return ERRORS.memberNotFound;
      return known.isLearner ? undefined : ERRORS.notLearner;
    }
    const taken = this.all().some(({ id, peerUrls }) => id !== context.id && peerUrls.some((url) => context.peerUrls.includes(url)));
    if (type === 'ConfChangeUpdateNode') {
      if (known === undefined) return ERRORS.memberNotFound;
      return taken ? ERRORS.peerUrlsExist : undefined;
    }
    if (known !== undefined) return ERRORS.memberExists;
    if (taken) return ERRORS.peerUrlsExist;
    return context.isLearner && !this.hasRoomForLearner() ? ERRORS.tooManyLearners : undefined;
  }

  hasRoomForLearner(): boolean {
    return this.all().filter(({ isLearner }) => isLearner).length < MOST_LEARNERS;
  }

  /** Carries it out, or gives why not. */
  apply({ changes, context }: ConfChangeV2): EtcdError | undefined {
    const [change] = changes;
    const content = context && decodeContext(context);
    if (change === undefined || content === undefined) return undefined;
    const refused = this.refuse(change.type, content);
    if (refused !== undefined) return refused;
    const { id, peerUrls, name = '', isLearner = false } = content;
    const known = this.members.get(id);
    // Two concurrent additions may have chosen the same machine.
    if (known === undefined && this.byNode(change.nodeId) !== undefined) return ERRORS.memberExists;
    this.version += 1;
    this.highestNode = Math.max(this.highestNode, change.nodeId);
    if (change.type === 'ConfChangeRemoveNode') {
      this.members.delete(id);
      this.removed.add(id);
    } else if (known === undefined) this.members.set(id, { id, node: change.nodeId, peerUrls, isLearner, name, clientUrls: [] });
    else if (content.isPromotion) this.members.set(id, { ...known, isLearner: false });
    else this.members.set(id, { ...known, peerUrls });
    return undefined;
  }

  /** A member has started, and says what it is called and where clients reach it. */
  introduce(id: MemberId, attributes: Pick<Member, 'name' | 'clientUrls'>): void {
    const known = this.members.get(id);
    if (known !== undefined) this.members.set(id, { ...known, ...attributes });
    this.version += 1;
  }

  image(): MembersImage {
    const { highestNode } = this;
    return { members: this.all(), removed: [...this.removed].sort((a, b) => (a < b ? -1 : 1)), highestNode };
  }

  restore({ members, removed, highestNode }: MembersImage): void {
    this.version += 1;
    this.highestNode = highestNode;
    this.members = new Map(members.map((member) => [member.id, member]));
    this.removed = new Set(removed);
  }
}

/** etcd's JSON; its ids have 64 bits, which are more than a number of JavaScript holds. */
export function encodeContext({ id, peerUrls, name, isLearner, isPromotion }: MemberContext): Uint8Array {
  const urls = isPromotion ? null : peerUrls.map(textOfBytes);
  const rest = { peerURLs: urls, isLearner: isLearner || undefined, name: name && textOfBytes(name), isPromote: isPromotion || undefined };
  return latin1Bytes(bytesOfText(`{"id":${id},${JSON.stringify(rest).slice(1)}`));
}

/** Undefined if the bytes name no member. */
export function decodeContext(data: Uint8Array): MemberContext | undefined {
  const text = textOfBytes(latin1Text(data));
  const id = /^\{"id":(\d{1,20})[,}]/.exec(text)?.[1];
  if (id === undefined) return undefined;
  const { peerURLs, name = '', isLearner, isPromote } = parse(text);
  return {
    id: BigInt(id),
    peerUrls: Array.isArray(peerURLs) ? peerURLs.map((url) => bytesOfText(String(url))) : [],
    name: bytesOfText(String(name)),
    isLearner: isLearner === true,
    isPromotion: isPromote === true,
  };
}

type ContextJson = Partial<Record<'peerURLs' | 'name' | 'isLearner' | 'isPromote', unknown>>;

function parse(text: string): ContextJson {
  try {
    return JSON.parse(text) as ContextJson;
  } catch {
    return {};
  }
}
