/** Drills in which a candidate or a leader receives the requests of its rivals. */
import type { NodeId } from '#raft';
import type { Director } from './director.ts';
import { type Drill, drill } from './drill.ts';

type Role = 'candidate' | 'leader';

/** A node stays a candidate if its requests reach nobody. */
function votersFor(run: Director, role: Role): readonly NodeId[] {
  return role === 'leader' ? run.nodes : [];
}

function become(run: Director, role: Role): void {
  run.campaign(run.you, { votes: votersFor(run, role) });
}

/** A request of the same term, of a newer one, and of an older one. */
export function rivalTerms(role: Role): Drill {
  return drill(['deny-voted', 'grant', 'reject-old-term'], (run, you, a) => {
    run.timeOut(a, { late: you });
    run.timeOut(you, { votes: votersFor(run, role) });
    run.release();
    run.lead(a);
    run.write(a, { late: you });
    become(run, role);
    run.release();
  });
}

export function rivalLogs(role: Role): Drill {
  return drill(['deny-behind', 'grant-shorter', 'deny-longer', 'deny-old-term'], (run, you, a, b, c, d) => {
    run.lead(a);
    run.write(a, { entries: run.nodes });
    run.write(a, { entries: [you] }, 2);
    run.write(a, {});
    become(run, role);
    run.campaign(b, { votes: [you, c, d] });
    run.write(b, {});
    become(run, role);
    run.campaign(b, { votes: [you, c, d], entries: [you] });
    become(run, role);
    run.campaign(a, { votes: [you] });
    run.campaign(b, { late: you });
    become(run, role);
    run.release();
  });
}

/** The node rejects the new leader's request, and follows that leader all the same. */
export function failedChecks(role: Role): Drill {
  return drill(['reject-missing', 'reject-other-term'], (run, you, a, b, c, d) => {
    run.lead(a);
    run.write(a, { entries: [b] });
    become(run, role);
    run.timeOut(b, { votes: [c, d], entries: [you] });
    run.write(b, { entries: [you] });
    run.campaign(a, { votes: [c, d] });
    run.write(a, {});
    become(run, role);
    run.campaign(a, { votes: [c, d], entries: [you] });
  });
}

/** The first new leader has a lower commit index than the node, and the second a higher one. */
export function extraEntries(role: Role): Drill {
  return drill(['keep-heartbeat', 'conflict'], (run, you, a, b, c, d) => {
    run.lead(a);
    run.write(a, { entries: run.nodes });
    run.write(a, { entries: [you] }, 3);
    become(run, role);
    run.timeOut(b, { votes: [c, d], entries: [you] });
    become(run, role);
    run.campaign(c, { votes: [b, d] });
    run.write(c, { entries: [b, d] });
    run.write(c, { entries: [you] });
  });
}

/** The new leader's request ends before leaderCommit. */
export function shortRequest(role: Role): Drill {
  return {
    kinds: ['restart', 'append'],
    cluster: { maxSizePerMsg: 0 },
    play(run, you, a, b, c) {
      run.lead(a);
      run.write(a, { entries: run.nodes });
      become(run, role);
      run.restart(you);
      become(run, role);
      run.campaign(a, { votes: [b, c] });
      run.write(a, { entries: [b, c] });
      run.write(a, { entries: [b, c] });
      run.heartbeat(a, you);
    },
  };
}
