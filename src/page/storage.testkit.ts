/** Browser storage in memory, whose writes can be made to fail. */
export class FakeStorage implements Storage {
  readonly items: Map<string, string>;
  /** Returns true for a write that throws, as it does when storage is full. */
  refuses: (key: string, text: string) => boolean = () => false;

  constructor(items: Readonly<Record<string, string>> = {}) {
    this.items = new Map(Object.entries(items));
  }

  get length(): number {
    return this.items.size;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    if (this.refuses(key, text)) throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
    this.items.set(key, text);
  }

  removeItem(key: string): void {
    this.items.delete(key);
  }

  clear(): void {
    this.items.clear();
  }
}
