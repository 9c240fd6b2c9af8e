/**
 * Fingerprints that do not care how members are numbered: of each part of a state one for every renaming of the members, 64 bits each, so that those of a whole state
 * are sums, and the least of them is the same for all states that differ in nothing but the members' numbers.
 */
import type { NodeId } from '#raft';
import { finish, mixText } from '#sim';

/** The new id of member i stands at place i; place 0 (nobody) stays. */
export type Renaming = readonly NodeId[];

/** Two halves of 32 bits for each renaming, in their order. */
export type Fingerprints = Int32Array;

/** The first one changes nothing; without `symmetric` it is the only one. */
export function renamingsOf(members: number, symmetric: boolean): readonly Renaming[] {
  const ids = Array.from({ length: members }, (_, i) => i + 1);
  return (symmetric ? permutationsOf(ids) : [ids]).map((order) => [0, ...order]);
}

function permutationsOf(ids: readonly NodeId[]): readonly (readonly NodeId[])[] {
  if (ids.length === 0) return [[]];
  return ids.flatMap((first) => permutationsOf(ids.filter((id) => id !== first)).map((rest) => [first, ...rest]));
}

/** `text`: all that is to be told apart, as it reads after the renaming. */
export function fingerprintsOf(renamings: readonly Renaming[], text: (renaming: Renaming) => string): Fingerprints {
  const fingerprints = new Int32Array(2 * renamings.length);
  for (const [i, renaming] of renamings.entries()) {
    const read = text(renaming);
    fingerprints[2 * i] = finish(mixText(LOW, read));
    fingerprints[2 * i + 1] = finish(mixText(HIGH, read));
  }
  return fingerprints;
}

const LOW = 0x811c_9dc5;
const HIGH = 0x5bd1_e995;

export function addTo(sum: Fingerprints, fingerprints: Fingerprints): void {
  for (let i = 0; i < sum.length; i++) sum[i] = ((sum[i] as number) + (fingerprints[i] as number)) | 0;
}

export function subtractFrom(sum: Fingerprints, fingerprints: Fingerprints): void {
  for (let i = 0; i < sum.length; i++) sum[i] = ((sum[i] as number) - (fingerprints[i] as number)) | 0;
}

/** Fingerprints of 64 bits, each once: 12 to 24 bytes for each of them. */
export class FingerprintSet {
  size = 0;
  /** Pairs of halves; two zeros: an empty place. */
  private slots = new Int32Array(2 * 4_096);

  /** The two halves that were added last, or were there. */
  low = 0;
  high = 0;
  /** The least of the fingerprints. False: it was there. */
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

  /** False: it was there. */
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
    const { slots: places } = this;
    const mask = places.length - 1;
    for (let at = (2 * low) & mask; ; at = (at + 2) & mask) {
      const [there, above] = [places[at] as number, places[at + 1] as number];
      if (there === low && above === high) return false;
      if (there !== 0 || above !== 0) continue;
      places[at] = low;
      places[at + 1] = high;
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
