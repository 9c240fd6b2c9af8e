/**
 * Checks configuration changes: all nodes have the same configuration at the same index, only one change is pending at a time, and the
 * quorums before and after a change intersect.
 */
import type { ConfState, Index, NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import { entryAt, hasChangeAfter, lastIndexOf } from '../log-view.ts';
import type { ClusterSetup } from '../setup.ts';
import { type Finding, Monitor, type Observed } from './monitor.ts';

/** A configuration, and the index from which it is in force. */
interface ConfigAt {
  readonly index: Index;
  readonly conf: ConfState;
  readonly text: string;
}

export class Members extends Monitor {
  /** The configurations as they were first seen, in ascending order of index. */
  private readonly history: ConfigAt[] = [];
  /** Whether a configuration takes effect when it is appended, as in the paper, rather than when it is applied. */
  private readonly usesLatestConfig: boolean;

  constructor(findings: Finding[], { membership }: ClusterSetup) {
    super(findings);
    this.usesLatestConfig = membership === 'paper';
  }

  check({ before, after, output, isSameProcess }: Observed): void {
    for (const fact of output.facts) {
      if (fact.type === 'ConfApplied') this.compare(after, fact.index, fact.conf);
      else if (fact.type === 'SnapshotInstalled') this.compareSnapshot(after, fact.snapshot.index);
    }
    const from = output.node.log?.from ?? 0;
    const leads = isSameProcess && before.state === 'StateLeader' && after.state === 'StateLeader' && before.term === after.term;
    if (leads && from > lastIndexOf(before.log)) this.checkProposed(after, from);
  }

  private compare(node: NodeView, index: Index, conf: ConfState): void {
    const text = textOf(conf);
    const known = this.history.find((each) => each.index === index);
    if (known !== undefined) {
      if (known.text !== text) this.report('same-members', [node.id], node.term, index);
      return;
    }
    const place = this.history.findLastIndex((each) => each.index < index) + 1;
    const previous = this.history[place - 1];
    this.history.splice(place, 0, { index, conf, text });
    if (previous !== undefined && !quorumsIntersect(previous.conf, conf)) this.report('quorums-meet', [node.id], node.term, index);
  }

  /**
   * Checks the configuration of an installed snapshot against the last change up to its index. The check is skipped if the core already has
   * a later configuration, as from a newer snapshot that arrived while this one was written.
   */
  private compareSnapshot(node: NodeView, index: Index): void {
    if (node.log.snapshot.index !== index || (this.usesLatestConfig && hasChangeAfter(node.log, index))) return;
    const known = this.history.findLast((each) => each.index <= index);
    // If no change up to this index has been seen, there is nothing to compare with.
    if (known !== undefined && known.text !== textOf(node.conf)) this.report('same-members', [node.id], node.term, index);
  }

  /** Checks that a leader appends no change while an earlier one is unapplied. The entries that it inherited may hold several changes. */
  private checkProposed(after: NodeView, from: Index): void {
    for (let index = from; index <= lastIndexOf(after.log); index++) {
      if (!isChange(after, index)) continue;
      for (let earlier = after.applied + 1; earlier < index; earlier++) {
        if (isChange(after, earlier)) return this.report('one-change-at-a-time', [after.id], after.term, index);
      }
    }
  }
}

function isChange({ log }: NodeView, index: Index): boolean {
  const type = entryAt(log, index)?.type;
  return type !== undefined && type !== 'EntryNormal';
}

function textOf({ voters, votersOutgoing, learners, learnersNext }: ConfState): string {
  return [voters, votersOutgoing, learners, learnersNext].map((ids) => [...ids].sort((a, b) => a - b).join()).join('/');
}

/** Returns whether all quorums of the two configurations intersect, because the majorities of one voter set from each always do. */
function quorumsIntersect(a: ConfState, b: ConfState): boolean {
  const halves = (conf: ConfState) => [conf.voters, conf.votersOutgoing].filter((half) => half.length > 0);
  return halves(a).some((one) => halves(b).some((other) => majoritiesIntersect(one, other)));
}

function majoritiesIntersect(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  const common = a.filter((id) => b.includes(id)).length;
  const needs = (ids: readonly NodeId[]) => Math.max(0, (ids.length >>> 1) + 1 - (ids.length - common));
  return needs(a) + needs(b) > common;
}
