/** The checks that depend on how messages are drawn. */
import type { Flight } from '#sim';

/** Selects a message's group, and the shapes in it that can cover a text. */
export const MESSAGE = { group: '[data-message], [data-kind]', body: '[data-kind] > g > path, [data-message] > g > path:first-of-type' };

/** Selects a small stage that shows the logs in place of the nodes. */
export const INSET_OF_LOGS = '[data-part="board"]:has([data-part="side-logs"]):not(:has([data-mark="node"]))';

/**
 * Returns a line for each message that is too faint, lies on a node, or is not what a click on its middle would hit. A shared label
 * stands for its messages. The count of those without room must be exact.
 */
export function unpaintedMessages(flights: readonly Flight[]): string[] {
  const messages = flights.map(({ id, message }) => ({ id, name: `${message.type} from ${message.from} to ${message.to}` }));
  // A large cluster draws dots and bands on a canvas.
  if (document.querySelector('[data-part="ring"] canvas[role="img"]')) return [];
  // The Inside view and the figures have no ring.
  if (document.querySelector('[data-part="stage"]:is([data-view="inside"], [data-view^="figure"])')) return [];
  // Nor does a lesson that hides it.
  if (document.querySelector('[data-hide~="ring"]:not(:has([data-mark="node"]))')) return [];
  // Nor does Space-time where it takes the whole stage.
  if (document.querySelector('[data-view="space-time"] [data-part="main-view"] + div')?.clientWidth === 0) return [];
  // Nor does a small stage that shows only the logs.
  if (document.querySelector(INSET_OF_LOGS)) return [];
  const opacityOf = (element) => (element === null ? 1 : Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement));
  const isFilled = (shape) => /^(rgb|color)\([^/]+$/.test(getComputedStyle(shape).fill);
  const faultIn = (part: string, id) => {
    const shapes = [...document.querySelectorAll(`${part} [data-message="${id}"] path`)];
    const body = shapes.find((shape) => shape.getBoundingClientRect().width >= 5 && isFilled(shape));
    const leastOpacity = body?.closest('[data-recedes="true"]') ? 0.4 : 0.99;
    if (body === undefined || opacityOf(body) < leastOpacity) return 'is not painted';
    const { x, y, width, height } = body.getBoundingClientRect();
    const stack = document.elementsFromPoint(x + width / 2, y + height / 2);
    if (stack[0]?.closest('[data-message]') !== body.closest('[data-message]')) return 'cannot be clicked';
    return stack.some((each) => each.matches('[data-node] > g[data-role] > *')) ? 'lies on a node' : undefined;
  };
  const ring = '[data-part="ring"]';
  // A message is checked where it is drawn first, which may be in the diagram, and among the nodes.
  const faultOf = (id) => faultIn('', id) ?? faultIn(ring, id);
  const markOf = (id) => document.querySelector(`${ring} [data-message="${id}"]`);
  const drawn = messages.map(({ id, name }) => ({ id: markOf(id)?.dataset.drawnBy ?? id, name }));
  const hidden = drawn.filter(({ id }) => markOf(id)?.dataset.look === 'none');
  const counted = Number(document.querySelector('[data-counted]')?.dataset.counted ?? 0);
  if (counted > hidden.length) return [`${counted} messages are counted, but ${hidden.length} are hidden`];
  const expected = counted === hidden.length ? drawn.filter((each) => !hidden.includes(each)) : drawn;
  return expected.flatMap(({ id, name }) => (faultOf(id) ? [`${name} ${faultOf(id)}`] : []));
}
