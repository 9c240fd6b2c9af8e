/** Who counts the time of leases: the leader's member alone. On the others leases never end. Times in milliseconds. */
import type { LeaseId } from '../api/requests.ts';
import type { Leases } from '../store/leases.ts';

/** Leases whose end is proposed in one round. */
const MOST_AT_ONCE = 500;
/** After this long without effect an end is proposed again: a request's time. */
const RETRY_AFTER = 7_000;

export class Lessor {
  private readonly leases: Leases;
  private isPrimary = false;
  private readonly ends = new Map<LeaseId, number>();
  private readonly askedAt = new Map<LeaseId, number>();

  constructor(leases: Leases) {
    this.leases = leases;
  }

  /** This member leads: every lease begins anew, and lives an election timeout longer, since nobody knows what its holder was told. */
  promote(now: number, extension: number): void {
    this.demote();
    this.isPrimary = true;
    for (const { id, ttl } of this.leases.all()) this.ends.set(id, now + ttl * 1_000 + extension);
  }

  demote(): void {
    if (!this.isPrimary) return;
    this.isPrimary = false;
    this.ends.clear();
    this.askedAt.clear();
  }

  /** A grant or a revoke has been applied. */
  follow(id: LeaseId, now: number): void {
    const lease = this.leases.get(id);
    if (lease === undefined) {
      this.ends.delete(id);
      this.askedAt.delete(id);
    } else if (this.isPrimary) this.ends.set(id, now + lease.ttl * 1_000);
  }

  isExpired(id: LeaseId, now: number): boolean {
    return (this.ends.get(id) ?? Number.POSITIVE_INFINITY) <= now;
  }

  /** True once this member has proposed to revoke the expired lease. */
  isRevoking(id: LeaseId): boolean {
    return this.askedAt.has(id);
  }

  /** Gives the seconds that it lives from now on; 0: there is no such lease. */
  renew(id: LeaseId, now: number): number {
    this.follow(id, now);
    return this.leases.get(id)?.ttl ?? 0;
  }

  /** Undefined: it is not counted here. */
  endOf(id: LeaseId): number | undefined {
    return this.ends.get(id);
  }

  /** Whole seconds that are left. */
  remaining(id: LeaseId, now: number): number {
    return Math.floor(((this.ends.get(id) ?? now) - now) / 1_000);
  }

  /** The leases whose end is to be proposed now. */
  takeExpired(now: number): readonly LeaseId[] {
    const due = [...this.ends].filter(([id, end]) => end <= now && now - (this.askedAt.get(id) ?? -RETRY_AFTER) >= RETRY_AFTER);
    const taken = due.slice(0, MOST_AT_ONCE).map(([id]) => id);
    for (const id of taken) this.askedAt.set(id, now);
    return taken;
  }
}
