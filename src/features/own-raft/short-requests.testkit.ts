/**
 * Correct programs that send two entries a request, and back up by a whole term. Their requests can end before a follower's stale entries
 * and before leaderCommit, which never happens to a leader that sends the rest of its log.
 */
import { edited } from './core/edit-source.ts';
import { SNAPSHOT_SOURCE } from './core/paper/source.ts';
import REFERENCE from './programs/reference.txt?raw';

const FIRST_OF_TERM = `firstOfTerm(position) {
    const { term } = this.log[position] ?? this.log.at(-1);
    return Math.max(1, this.log.findIndex((entry) => entry.term === term));
  }

  onAppendEntriesReply(`;

const BACK_UP = 'this.nextIndex[from] = Math.max(this.matchIndex[from] + 1, Math.min(args.prevLogIndex, reply.next));';

/** The edits that make a leader send the next entries as soon as the previous ones are acknowledged. */
const sendsOn = (method: string): readonly (readonly [string, string])[] => [
  ['if (reply.success) {', 'if (reply.success) {\n      const before = this.matchIndex[from];'],
  [
    '    } else if (',
    `      if (this.matchIndex[from] > before && this.matchIndex[from] < this.lastIndex()) this.${method}(from);\n    } else if (`,
  ],
];

export const SHORT_REQUESTS: string = edited(
  REFERENCE,
  ['slice(prevLogIndex + 1)', 'slice(prevLogIndex + 1).slice(0, 2)'],
  ['success: false };\n    }', 'success: false, next: this.firstOfTerm(args.prevLogIndex) };\n    }'],
  ['onAppendEntriesReply(', FIRST_OF_TERM],
  ['this.nextIndex[from] -= 1;', BACK_UP],
  ...sendsOn('replicate'),
);

export const SHORT_REQUESTS_WITH_SNAPSHOTS: string = edited(
  SNAPSHOT_SOURCE,
  ['slice(this.positionOf(prevLogIndex) + 1)', 'slice(this.positionOf(prevLogIndex) + 1).slice(0, 2)'],
  ['prevLogTerm) return {', 'prevLogTerm) return { next: this.snapshotIndex() + this.firstOfTerm(this.positionOf(args.prevLogIndex)),'],
  ['onAppendEntriesReply(', FIRST_OF_TERM],
  ['this.nextIndex[from] = args.prevLogIndex;', BACK_UP],
  ...sendsOn('sendAppendEntries'),
);
