/** English: the names of sites, and the commands that act on whole sites. */
import { list } from './phrases.ts';

type Names = readonly string[];

export const sites = (names: Names): string => `${names.length === 1 ? 'site' : 'sites'} ${list(names)}`;
const sentence =
  (one: string, many: string) =>
  (names: Names): string =>
    `S${sites(names).slice(1)} ${names.length === 1 ? one : many}.`;

export const SITES_EN = {
  site: (name: string): string => `Site ${name}`,
  inSite: (name: string): string => `site ${name}`,
  roundTrip: (one: string, other: string): string => `Round trip ${one} ⇄ ${other}`,
  inside: 'Round trip within a site',
  command: {
    crash: (names: Names): string => `Crash ${sites(names)}`,
    restart: (names: Names): string => `Restart ${sites(names)}`,
    isolate: (names: Names): string => `Cut off ${sites(names)}`,
  },
  situation: {
    crash: sentence('crashes', 'crash'),
    restart: sentence('restarts', 'restart'),
    down: sentence('is down', 'are down'),
    apart: (names: Names): string => `Sites ${list(names)} cannot reach each other.`,
    cutOff: sentence('is cut off from the others', 'are cut off from the others'),
  },
  invitation: {
    crash: (site: string): string => `The leader is in site ${site}. Try crashing that whole site.`,
    restart: (site: string): string => `Site ${site} is still down. Restart it.`,
    restartNext: (site: string): string => `Now try restarting site ${site}.`,
    isolate: (site: string): string => `Now cut the leader’s site, ${site}, off from the others.`,
  },
};
