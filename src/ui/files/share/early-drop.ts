/** Files that are let fall before the code that reads them is here: the browser must not leave the page for them, and they are kept. */
import type { Drop } from '#input';

let kept: Drop | undefined;

function keep(event: DragEvent): void {
  const { dataTransfer, type } = event;
  if (event.defaultPrevented || !dataTransfer?.types.includes('Files')) return;
  event.preventDefault();
  if (type !== 'drop') return;
  const items = [...dataTransfer.items].map((item) => item.webkitGetAsEntry());
  kept = { items: items.map((entry) => ({ webkitGetAsEntry: () => entry })), files: [...dataTransfer.files] };
}

export function keepDrops(): void {
  addEventListener('dragover', keep);
  addEventListener('drop', keep);
}

/** From now on whoever asks listens itself. */
export function takeDrop(): Drop | undefined {
  removeEventListener('dragover', keep);
  removeEventListener('drop', keep);
  const fallen = kept;
  kept = undefined;
  return fallen;
}
