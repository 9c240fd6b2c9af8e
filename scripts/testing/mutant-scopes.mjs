/** Named sets of functions for `npm run mutants`. A set is mutated whole, and only the tests of its own layers may kill its mutants. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

/** Function names by file under src. An empty list stands for the whole file. */
export const SCOPES = {
  // Crashing, pausing, changing a link, and sending and installing snapshots.
  faults: {
    'node/node.ts': ['crash', 'stop', 'withoutProcess', 'onDisk', 'idOf', 'recovered'],
    'node/process.ts': ['send'],
    'node/ready/sync-ready.ts': ['finish'],
    'node/ready/async-ready.ts': ['deliver'],
    'node/ready/log-writer.ts': ['save'],
    'node/ready/applier.ts': ['applySnapshot'],
    'node/ready/snapshots.ts': ['maybeTake', 'takeSnapshot', 'install', 'refreshOutgoing', 'compact', 'currentSnapshot'],
    'node/journal.ts': ['save', 'saveSnapshot', 'release', 'afterPowerCut', 'crash'],
    'sim/loop/agenda.ts': ['passUntil', 'resume', 'stop', 'wakeUp', 'fateOf', 'pass', 'vanish'],
    'sim/commands.ts': ['notRunning'],
    'sim/loop/machine.ts': ['pause', 'resume', 'stop'],
    'sim/simulation.ts': ['#settleCommand', '#settleNode'],
    'sim/loop/cluster-state.ts': ['startInput'],
    'sim/loop/apply-event.ts': ['applyCommand', 'applyNodeCommand', 'applyOutput', 'acknowledge', 'setTimer'],
    'sim/network/links.ts': ['on', 'view', 'with', 'step', 'affectedFlights'],
    'sim/network/link.ts': ['refresh', 'decideFate', 'decideToDuplicate', 'transmit', '#happens', 'isHeld', 'bytesOf'],
    'sim/network/link-commands.ts': [],
    'sim/network/message-commands.ts': [],
    'sim/network/feedback.ts': [],
    'sim/network/network.ts': ['send', 'lose', '#markLost', 'forget', 'feedBack', 'changeLinks', '#applyStep', '#linkOf', 'isOnLink'],
  },
};

/** Returns the scope as Stryker places, `FILE` or `FILE:LINE-LINE`. Throws if a function no longer exists. */
export function placesOf(scope, source) {
  return Object.entries(scope).flatMap(([file, names]) => {
    if (names.length === 0) return [file];
    const lines = readFileSync(resolve(source, file), 'utf8').split('\n');
    return names.flatMap((name) => {
      const ranges = rangesOf(lines, name);
      if (ranges.length === 0) throw new Error(`${file} has no function ${name}`);
      return ranges.map((range) => `${file}:${range}`);
    });
  });
}

/** The source is formatted, so a body ends at the first closing brace with the indentation of its header. */
function rangesOf(lines, name) {
  const header = new RegExp(`^( {2})?(?:export |private |protected )?(?:function )?${name}\\(.*\\{$`);
  return lines.flatMap((line, first) => {
    const match = header.exec(line);
    return match === null ? [] : [`${first + 1}-${lines.indexOf(`${match[1] ?? ''}}`, first) + 1}`];
  });
}
