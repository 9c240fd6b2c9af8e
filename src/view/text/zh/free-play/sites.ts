/** Chinese: the names of sites, and the commands that act on whole sites. */
import type { Words } from '../../catalogue.ts';
import type { SITES_EN } from '../../en/free-play/sites.ts';

export const sites = (names: readonly string[]): string => `站点 ${names.join('、')}`;

export const SITES_ZH: Words<typeof SITES_EN> = {
  site: (name) => `站点 ${name}`,
  inSite: (name) => `站点 ${name}`,
  roundTrip: (one, other) => `${one} ⇄ ${other} 往返`,
  inside: '站点内部往返',
  command: {
    crash: (names) => `使${sites(names)} 宕机`,
    restart: (names) => `重启${sites(names)}`,
    isolate: (names) => `隔离${sites(names)}`,
  },
  situation: {
    crash: (names) => `${sites(names)} 宕机。`,
    restart: (names) => `${sites(names)} 重启。`,
    down: (names) => `${sites(names)} 已宕机。`,
    apart: (names) => `${sites(names)} 之间无法互通。`,
    cutOff: (names) => `${sites(names)} 与其他站点断开。`,
  },
  invitation: {
    crash: (site) => `领导者位于站点 ${site}。试着让整个站点宕机。`,
    restart: (site) => `站点 ${site} 仍处于宕机状态，请重启它。`,
    restartNext: (site) => `现在试着重启站点 ${site}。`,
    isolate: (site) => `接下来切断领导者所在的站点 ${site} 与其他站点的联系。`,
  },
};
