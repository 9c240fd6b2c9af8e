/**
 * Compares the scenes of ordinary demonstrations with stored transcripts. After an intended change, run this file with `-u` and read the
 * diff. A line that starts with `>` has the commands of a scene and its step. Its headline, its reason and any further news follow.
 */
import { expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { sceneRows } from '../scene-rows.ts';
import { DEMONSTRATIONS } from './demonstrations.testkit.ts';

/** Lists each scene by itself, even where the list would let several share a row. */
function transcriptOf(run) {
  const rows = commandScenesOf(run)
    .all()
    .flatMap((scene) => sceneRows(run, [scene], run.ownCommands.head(), EN));
  const linesOf = ({ commands, step, result }) => [
    `> ${commands} (step ${step})`,
    result?.headline,
    ...[result?.reason, result?.furtherNews].map((line) => line && `    ${line}`),
  ];
  return `${rows.map((row) => linesOf(row).filter(Boolean).join('\n')).join('\n\n')}\n`;
}

test.each(Object.keys(DEMONSTRATIONS))('the scenes of %s have their stored transcript', async (name) => {
  await expect(transcriptOf(DEMONSTRATIONS[name]())).toMatchFileSnapshot(`transcripts/${name}.txt`);
});
