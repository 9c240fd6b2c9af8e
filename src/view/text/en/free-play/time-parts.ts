/** English: what a part of a latency or of an outage was spent on. Each phrase follows a time, as in "80 ms for node 1’s disk". */
import type { Share } from '../../../summary/shares.ts';
import { linkNames } from '../../link-names.ts';
import { list } from './phrases.ts';

type Places = Share['places'];

const nodes = (places: Places): string => `${places.length === 1 ? 'node' : 'nodes'} ${list(places.flat().sort((a, b) => a - b))}`;
const links = (places: Places): string =>
  list(
    linkNames(
      places.flatMap(
        ([from = 0, to = 0]) =>
          [
            [from, to],
            [to, from],
          ] as const,
      ),
    ),
  );

export const TIME_PARTS_EN: Readonly<Record<Share['kind'], (places: Places) => string>> = {
  network: (places) => (places.length > 2 ? 'on the network' : `on the ${places.length === 1 ? 'link' : 'links'} ${links(places)}`),
  disk: (places) => (places.length === 1 ? `for ${nodes(places)}’s disk` : `for the disks of ${nodes(places)}`),
  apply: () => 'for applying the entry',
  paused: (places) => `while ${nodes(places)} ${places.length === 1 ? 'was' : 'were'} paused`,
  unsent: (places) => `before the leader sent the copy that reached ${nodes(places)}`,
  retry: () => 'before the client’s last attempt',
  outage: () => 'in an outage',
  waiting: () => 'spent waiting',
  'no-majority': () => 'without a majority',
  transfer: () => 'for the transfer',
  stall: () => 'while the leader waited for its disk',
  'still-heard': () => 'while a leader that could not commit was still heard',
  timeout: () => 'waiting for a timeout',
  election: () => 'for the election',
  'first-commit': () => 'for the first commit',
};
