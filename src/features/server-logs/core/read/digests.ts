/** Remembers a sequence of texts as one number each, and finds the first occurrence of a text. A million texts take 12 MB. */

const INITIAL_CAPACITY = 256;
/** Longer texts are told apart by this many bytes, and by their length. */
const MAX_BYTES = 8_192;
const MULTIPLIER = 0x9e37_79b1;

const ENCODER = new TextEncoder();
const BYTES = new Uint8Array(MAX_BYTES);
const WORDS = new Int32Array(BYTES.buffer);

/** Encodes the text first and then reads four bytes at a time, which is several times faster than reading its characters. */
function digestOf(text: string): number {
  const { written } = ENCODER.encodeInto(text, BYTES);
  for (let at = written; at % 4 !== 0; at++) BYTES[at] = 0;
  let digest = text.length;
  for (let word = 0; 4 * word < written; word++) {
    digest = Math.imul(digest ^ (WORDS[word] ?? 0), MULTIPLIER);
    digest ^= digest >>> 15;
  }
  return digest;
}

export class Digests {
  length = 0;
  #digests = new Int32Array(INITIAL_CAPACITY);
  /** A hash table with linear probing, at most half full. A slot holds the first position of a digest plus one, or 0 if it is empty. */
  #slots = new Int32Array(2 * INITIAL_CAPACITY);

  /** Appends a text, and returns the position of its first occurrence, which is its own if the text is new. */
  add(text: string): number {
    if (this.length === this.#digests.length) this.#grow();
    this.#digests[this.length] = digestOf(text);
    return this.#firstOccurrence(this.length++);
  }

  areEqual(position: number, other: number): boolean {
    return this.#digests[position] === this.#digests[other];
  }

  /** Enters the position into the table if its digest is new. */
  #firstOccurrence(position: number): number {
    const mask = this.#slots.length - 1;
    for (let slot = (this.#digests[position] ?? 0) & mask; ; slot = (slot + 1) & mask) {
      this.#slots[slot] ||= position + 1;
      const first = (this.#slots[slot] ?? 0) - 1;
      if (this.areEqual(first, position)) return first;
    }
  }

  #grow(): void {
    const digests = new Int32Array(2 * this.length);
    digests.set(this.#digests);
    [this.#digests, this.#slots] = [digests, new Int32Array(2 * digests.length)];
    for (let position = 0; position < this.length; position++) this.#firstOccurrence(position);
  }
}
