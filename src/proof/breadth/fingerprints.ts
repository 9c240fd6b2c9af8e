/**
 * Computes fingerprints of states, so that two states count as equal if they differ only in how the nodes are numbered.
 *
 * Each part of a state has a 64-bit hash for every permutation of the node IDs, and the hashes of a whole state are the sums over its
 * parts. The smallest of those sums is the same for all states that differ only in the numbering of their nodes.
 */
import type { NodeId } from '#raft';
import { finish, mixText } from '#sim';

/** A permutation of the node IDs, with the new ID of node i at index i. Index 0, which means no node, always holds 0. */
export type Renaming = readonly NodeId[];

/** One 64-bit hash for each renaming, stored as its low half followed by its high half. */
export type Fingerprints = Int32Array;

/** Returns all permutations of the node IDs, beginning with the identity. Unless `symmetric` is set, it returns only the identity. */
export function renamingsOf(members: number, symmetric: boolean): readonly Renaming[] {
  const ids = Array.from({ length: members }, (_, i) => i + 1);
  return (symmetric ? permutationsOf(ids) : [ids]).map((order) => [0, ...order]);
}

function permutationsOf(ids: readonly NodeId[]): readonly (readonly NodeId[])[] {
  if (ids.length === 0) return [[]];
  return ids.flatMap((first) => permutationsOf(ids.filter((id) => id !== first)).map((rest) => [first, ...rest]));
}

/** Hashes a part of a state. `text` returns the part's complete description under a renaming. */
export function fingerprintsOf(renamings: readonly Renaming[], text: (renaming: Renaming) => string): Fingerprints {
  const fingerprints = new Int32Array(2 * renamings.length);
  for (const [i, renaming] of renamings.entries()) {
    const description = text(renaming);
    fingerprints[2 * i] = finish(mixText(LOW, description));
    fingerprints[2 * i + 1] = finish(mixText(HIGH, description));
  }
  return fingerprints;
}

/** The seeds of the two halves of a hash. */
const LOW = 0x811c_9dc5;
const HIGH = 0x5bd1_e995;

export function addTo(sum: Fingerprints, fingerprints: Fingerprints): void {
  for (let i = 0; i < sum.length; i++) sum[i] = ((sum[i] as number) + (fingerprints[i] as number)) | 0;
}

export function subtractFrom(sum: Fingerprints, fingerprints: Fingerprints): void {
  for (let i = 0; i < sum.length; i++) sum[i] = ((sum[i] as number) - (fingerprints[i] as number)) | 0;
}

/** A hash set of 64-bit fingerprints, with open addressing. It takes 12 to 24 bytes for each fingerprint. */
export class FingerprintSet {
  size = 0;
  /** Each slot holds the two halves of a fingerprint. Two zeros mark an empty slot. */
  private slots = new Int32Array(2 * 4_096);

  /** The halves of the fingerprint that was last passed to `addHalves`, whether or not it was new. */
  low = 0;
  high = 0;
  /** Adds the smallest of a state's fingerprints. Returns false if the set already had it. */
  add(fingerprints: Fingerprints): boolean {
    let [low, high] = [fingerprints[0] as number, fingerprints[1] as number];
    for (let i = 2; i < fingerprints.length; i += 2) {
      const other = fingerprints[i + 1] as number;
      if (other > high || (other === high && (fingerprints[i] as number) >= low)) continue;
      low = fingerprints[i] as number;
      high = other;
    }
    return this.addHalves(low, high);
  }

  /** Adds one fingerprint. Returns false if the set already had it. */
  addHalves(low: number, high: number): boolean {
    this.low = low === 0 && high === 0 ? 1 : low;
    this.high = high;
    if (!this.put(this.low, high)) return false;
    this.size += 1;
    if (3 * this.size > this.slots.length) this.grow();
    return true;
  }

  copy(): FingerprintSet {
    const copy = new FingerprintSet();
    copy.size = this.size;
    copy.slots = this.slots.slice();
    return copy;
  }

  private put(low: number, high: number): boolean {
    const { slots } = this;
    const mask = slots.length - 1;
    for (let at = (2 * low) & mask; ; at = (at + 2) & mask) {
      const [slotLow, slotHigh] = [slots[at] as number, slots[at + 1] as number];
      if (slotLow === low && slotHigh === high) return false;
      if (slotLow !== 0 || slotHigh !== 0) continue;
      slots[at] = low;
      slots[at + 1] = high;
      return true;
    }
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) {
      const [low, high] = [old[at] as number, old[at + 1] as number];
      if (low !== 0 || high !== 0) this.put(low, high);
    }
  }
}
