/** Checks a sentence about the shape of a network. It works out which directions the words leave open, and compares them with the frame. */
import { numbersIn } from './patterns.testkit.ts';

export const SHAPE = String.raw`(?:(.*) (?:is|are) cut off; among the rest, )?((?:only node \d+ reaches|node \d+ can (?:send|receive) but|node \d+ can reach only|the links form|only the links? |no link is open|\d+ of the \d+ links).*)`;

const lists = (names, from, to) =>
  [...names.matchAll(/(\d+) ([→⇄]) (\d+)/g)].some(
    ([, a, arrow, b]) => (from === +a && to === +b) || (arrow === '⇄' && from === +b && to === +a),
  );

/** Each row returns whether its words say that a direction is open. */
const OPEN_WAYS = [
  [/^only node (\d+) reaches the others$/i, (from, to, hub) => from === +hub || to === +hub],
  [/^node (\d+) can send but not receive$/i, (_from, to, node) => to !== +node],
  [/^node (\d+) can receive but not send$/i, (from, _to, node) => from !== +node],
  [
    /^the links form a chain: (.*)$/i,
    (from, to, path) => [`${from} ⇄ ${to}`, `${to} ⇄ ${from}`].some((link) => ` ${path} `.includes(` ${link} `)),
  ],
  [/^only the links? (.*) (?:is|are) (?:cut|blocked)$/i, (from, to, names) => !lists(names, from, to)],
  [/^only the links? (.*) (?:is|are) open$/i, (from, to, names) => lists(names, from, to)],
  [
    /^(node \d+ can reach only .*)$/i,
    (from, to, words) =>
      [...words.matchAll(/(\d+) (?:can reach )?only node (\d+)/g)].every(
        ([, leaf, peer]) => ![from, to].includes(+leaf) || [from, to].includes(+peer),
      ),
  ],
  [/^no link is open$/i, () => false],
];

export function isShapeTrue({ frame: { nodes, links } }, cutOffWords, words) {
  const holdsAll = links.filter(({ hold }) => hold).length === nodes.length * (nodes.length - 1);
  const linkOf = (from, to) => links.find((link) => link.from === from && link.to === to) ?? {};
  const isOpen = (from, to) => {
    const { cut, hold, loss } = linkOf(from, to);
    return !cut && (!hold || holdsAll) && loss !== 1_000;
  };
  const cutOff = numbersIn(cutOffWords ?? '');
  const ids = nodes.map(({ id }) => id).filter((id) => !cutOff.includes(id));
  if (!cutOff.every((a) => nodes.every(({ id }) => id === a || (linkOf(a, id).cut && linkOf(id, a).cut)))) return false;
  const ways = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => [from, to]));
  if (words.includes(' cut') && !ways.every((way) => isOpen(...way) || linkOf(...way).cut)) return false;
  if (words.includes('a ring')) return ids.every((id) => ways.filter((way) => way.includes(id) && isOpen(...way)).length === 4);
  const counted = /^(\d+) of the (\d+) links/.exec(words);
  if (counted) return 2 * counted[2] === ways.length && 2 * counted[1] === ways.filter(([a, b]) => !isOpen(a, b) || !isOpen(b, a)).length;
  const [pattern, saysOpen] = OPEN_WAYS.find(([each]) => each.test(words));
  return ways.every((way) => isOpen(...way) === saysOpen(...way, pattern.exec(words)[1]));
}
