/** Finds the parts of the screen that move between two steps. */

/** Pixels that rounding may account for. */
const TOLERANCE = 1.5;

type Places = Record<string, readonly number[]>;

/**
 * Returns the places of the nodes, rows, columns and buttons by name, once they are at rest.
 * End-to-end tests send this function to the page, so it must use nothing from outside.
 */
export async function readPlaces(): Promise<Places> {
  const read = (): Places => {
    const cutOff = [...document.querySelectorAll<SVGElement>('[data-link][data-across="true"]')];
    const places: Places = { sides: cutOff.flatMap(({ dataset }) => dataset.link.split('-').map(Number)) };
    // A lecture prepares the pictures of other slides on an inert stage outside the window.
    const isPrepared = (each: Element): boolean => each.closest('[inert]') !== null && each.getBoundingClientRect().right < 0;
    const all = (selector: string): HTMLElement[] =>
      [...document.querySelectorAll<HTMLElement>(selector)].filter((each) => each.checkVisibility() && !isPrepared(each));
    for (const node of all('[data-mark="node"][data-node]')) {
      const { x, y, width, height } = node.firstElementChild.getBoundingClientRect();
      places[`node ${node.dataset.node}`] = [x + width / 2, y + height / 2];
    }
    for (const row of all('[role="row"][data-of]')) {
      const { y, height } = row.getBoundingClientRect();
      places[`row ${row.dataset.of}`] = [y, height];
    }
    for (const column of all('[role="columnheader"][aria-label]')) {
      const { x, width } = column.getBoundingClientRect();
      places[`column ${column.ariaLabel}`] = [x, width];
    }
    // Links within sentences move with their words.
    for (const button of all('button:not(p *, h2 *, [data-low], [data-type])')) {
      const { x, y } = button.getBoundingClientRect();
      places[`button ${button.ariaLabel ?? button.textContent}`] = [x, y];
    }
    return places;
  };
  const isGliding = () =>
    document.getAnimations().some((each) => (each instanceof CSSTransition || each.id === 'glide') && each.playState === 'running');
  for (let last = ''; ;) {
    await new Promise(requestAnimationFrame);
    const places = read();
    // A new message appears once the one that caused it has arrived.
    const isMoving = document.querySelector('[data-status="offered"]:not([opacity="1"], [data-look="none"])') !== null || isGliding();
    if (JSON.stringify(places) === last && !isMoving) return places;
    last = JSON.stringify(places);
  }
}

export function movedBetween(before: Places, after: Places): string[] {
  const moved = Object.keys(after).filter((name) => before[name]?.some((value, i) => Math.abs(value - after[name][i]) > TOLERANCE));
  // New sides rearrange the picture, and nothing else.
  return `${before.sides}` === `${after.sides}` ? moved : moved.filter((name) => name.startsWith('button'));
}
