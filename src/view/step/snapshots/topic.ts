/** Log compaction and InstallSnapshot. */

import type { Message } from '#raft';
import { snapshotLines } from '../../log/contents.ts';
import { type Clauses, type Context, factOf, isFigure2, say, sentences, withBrief, withOutcomes } from '../context.ts';
import { type MessageNarrators, narrateDelivery } from '../delivery.ts';
import type { Mark } from '../mark.ts';
import type { MarkContext, Topic } from '../topic.ts';
import { narrateInstall, narrateSnapshotTimer } from './paper.ts';

const MESSAGES: MessageNarrators = { MsgSnap: (context, message) => narrateInstall(context) ?? narrateSnapshot(context, message) };

export const SNAPSHOTS: Topic = {
  narrate: (context) =>
    context.frame.event.type === 'timer' && isFigure2(context) ? narrateSnapshotTimer(context) : narrateDelivery(context, MESSAGES),
  amend: (context, clauses) => withOutcomes(context, withSnapshotBriefs(context, clauses), snapshotText(context)),
  subject: (event) => {
    const fact = event.frame.facts.find(
      (each) => each.type === 'SnapshotSent' || each.type === 'SnapshotRestored' || each.type === 'SnapshotInstalled',
    );
    const index = fact !== undefined || event.command?.type === 'snapshot' ? event.after?.log.snapshot.index : undefined;
    return index ? { entries: [{ node: event.id, index }] } : undefined;
  },
  marks: snapshotMarks,
};

/** Snapshots are mostly taken and sent within other events. */
function withSnapshotBriefs(context: Context, clauses: Clauses): Clauses {
  const { id, t, text } = context;
  const { headline } = text.story;
  const sent = factOf(context, 'SnapshotSent');
  const taken = factOf(context, 'SnapshotTaken');
  if (factOf(context, 'SnapshotInstalled') !== undefined) return withBrief(clauses, 'installed', headline.installed(id));
  if (sent !== undefined) return withBrief(clauses, 'snapshot-sent', headline.snapshotSent(id, sent.progress.id));
  return withBrief(clauses, 'compaction', taken && t.snapshotTaken(id, taken.snapshot.index));
}

/** MsgSnap. */
function narrateSnapshot(context: Context, message: Message): Clauses {
  const { t, id, before, text } = context;
  const { reasons } = text;
  const index = message.snapshot?.metadata.index ?? 0;
  const ignored = factOf(context, 'SnapshotIgnored');
  if (ignored !== undefined) {
    const moved = factOf(context, 'CommitFastForwarded') === undefined ? undefined : reasons.fastForward(index);
    return { ...say(t.snapshotIgnored(id, index), reasons.snapshotRefused[ignored.reason]), effect: moved };
  }
  const restored = factOf(context, 'SnapshotRestored');
  const because = sentences(context, reasons.restores(index, before?.commit ?? 0), t.snapshotBecause());
  const so = restored === undefined ? undefined : reasons.restoresSo(index, restored.snapshot.term);
  return say(t.snapshotArrives(id, message.from, index), because, so);
}

/** A snapshot that the node took by itself, besides what the event was about. */
function snapshotText(context: Context): string | undefined {
  const taken = factOf(context, 'SnapshotTaken');
  return taken === undefined || isFigure2(context) || context.frame.event.type === 'command'
    ? undefined
    : context.t.snapshotTaken(context.id, taken.snapshot.index);
}

function snapshotMarks({ frame, history }: MarkContext): readonly Mark[] {
  return frame.nodes.flatMap((node): readonly Mark[] => {
    const last = history.snapshotOf(node);
    if (last.index === 0) return [];
    const [snapshot, compacted] = [{ ...last, values: history.valuesOfSnapshot(last.index) }, node.log.snapshot.index];
    const describe: Mark['describe'] = (text) =>
      text.marks.at(
        node.id,
        [...snapshotLines(text, snapshot, Infinity), ...(compacted < last.index ? [text.marks.snapshot.kept(compacted + 1)] : [])].join(
          '; ',
        ),
      );
    return [{ shape: 'snapshot', node: node.id, snapshot, compacted, describe, concepts: ['logs'] }];
  });
}
