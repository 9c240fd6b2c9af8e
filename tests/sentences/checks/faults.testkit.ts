/** The checks of the list of faults that are in force. */

import { LIMITS } from '#sim';
import { healthyLink } from '../changes-oracle.testkit.ts';
import { runs } from '../evidence.testkit.ts';
import { areSame, idsWith, linkOf, longestDelayOf } from './shared.testkit.ts';

const DISK_AND_CLOCK = {
  'clock-slow': ({ tickPerMille }) => tickPerMille > 1_000,
  'clock-fast': ({ tickPerMille }) => tickPerMille < 1_000,
  slow: ({ flushLatency }, setup) => flushLatency > setup.flushLatency,
  'fail-flush': ({ failNextFlush }) => failNextFlush,
  full: ({ capacity }) => capacity === 0,
  limited: ({ capacity }) => capacity > 0 && capacity < LIMITS.diskBytes,
  lying: ({ lying }) => lying,
  muted: ({ feedbackMuted }) => feedbackMuted,
  damaged: ({ damaged }) => damaged,
  lost: ({ lost }) => lost,
};

const PROCESSES = {
  down: ({ health, incarnation }) => health === 'down' && incarnation > 0,
  stopped: ({ health }) => health === 'stopped',
  paused: ({ health, paused }) => health === 'up' && paused,
  'beyond-model': ({ faults }) => faults.beyondModel,
};

const LINKS = {
  cut: ({ cut }) => cut,
  loss: ({ loss }) => loss > 0,
  drops: ({ drops }) => drops?.length > 0,
  holds: ({ holds }) => holds?.length > 0,
  hold: ({ hold }) => hold,
  delay: (link, healthy) => longestDelayOf(link) > longestDelayOf(healthy),
  duplicate: ({ duplicate }) => duplicate > 0,
  reorder: ({ reorder }) => reorder,
};

function isInForce(run, { fault: { type, groups, ways, nodes } }) {
  const { setup, last } = run;
  if (groups !== undefined) {
    const isApart = (group) =>
      groups.every((other) => other === group || group.every((from) => other.every((to) => linkOf(run, from, to).cut)));
    return groups.flat().length === last.nodes.length && groups.every(isApart);
  }
  if (ways === undefined) return areSame(nodes, idsWith(run, PROCESSES[type] ?? (({ faults }) => DISK_AND_CLOCK[type](faults, setup))));
  const links = ways.length === 0 ? [setup, ...last.links] : ways.map((way) => linkOf(run, ...way));
  return links.every((link) => LINKS[type](link, link.from ? healthyLink(run, link.from, link.to) : link));
}

export function hasNoFault({ last, setup }) {
  const isSound = (node) => (runs(node) || node.incarnation === 0) && !Object.values(DISK_AND_CLOCK).some((has) => has(node.faults, setup));
  const isPlain = (link) => Object.values(LINKS).every((has) => !has(link, setup) || has(setup, setup));
  return last.nodes.every(isSound) && last.links.every(isPlain);
}

export const FAULT_CHECKS = { fault: isInForce };
