/** Counts the commands of a challenge's solution. Looking and making copies are free, so that care never costs a better score. */
import type { Command } from '#sim';
import type { Act } from '../scenario.ts';

const READING: readonly RegExp[] = [
  /^(?:ls|cat|echo|printf|grep|cut|head|tail|wc|sort|tr|awk|sed|jq|base64|sleep|export|help|clear|cp|scp|true|done|for \w+ in)(?: |$)/,
  /^etcd(?:ctl|utl) (?:get|watch|version|help|hashkv|endpoint|(?:member|alarm|lease) list|lease timetolive|snapshot (?:save|status))(?: |$)/,
  /^curl .*\/(?:health|livez|readyz|metrics|version|members|kv\/range|maintenance\/status|member\/list)\b/,
];
/** Variables before a program, and the flags of etcdctl that may stand before its command. */
const PRELUDE = /^(?:do )?(?:\w+=\S*(?: |$))*|(?<=^| )(?:(?:--endpoints|--write-out|-w|--(?:command|dial)-timeout) \S+|-\S+) /g;

function onlyReads(command: Command): boolean {
  if (command.type !== 'run') return command.type === 'interrupt';
  // Quoted text is data, unless it holds a substitution. `watch --` runs the command after it.
  const parts = command.line
    .replace(/\\\n|\d?>&\d/g, ' ')
    .replace(/'[^']*'|"(?:(?!\$\(|`)[^"])*"/g, (text) => text.replace(/[^\w/]/g, '_'))
    .split(/[;&|\n`]|\$\(| -- /);
  return parts
    .map((part) => part.trim().replace(/\s+/g, ' '))
    .every((part) => {
      const plain = part.replace(PRELUDE, '');
      return plain === '' || / (?:--help|-h|--version)$/.test(part) || READING.some((pattern) => pattern.test(plain));
    });
}

export function commandCount(acts: readonly Act[]): number {
  return acts.filter(({ command }) => !onlyReads(command)).length;
}
