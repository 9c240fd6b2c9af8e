/** A graceful stop, an isolated leader and a refused certificate have the same results on real etcd members and in the simulation. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programDefaults } from '#sim';
import { startedLab } from '../conformance/lab.testkit.ts';
import { eventually, RealMember, skipsRealEtcd, temporaryFolder } from './real-etcd.testkit.ts';

const NODES = [1, 2, 3];
const FLAGS = ['--logger=zap', '--pre-vote=true', '--election-timeout=2000', '--unsafe-no-fsync'];
const ERRORS = ['client certificate authentication failed', 'remote error: tls: bad certificate'];

/** The options that a new etcd cluster gets. */
const DEFAULTS = { faithful: undefined, preVote: false, checkQuorum: false, ...programDefaults({ etcd: true }) };

const loggedBy = (lab, node) => JSON.stringify(lab.run.frames.flatMap(({ event, logged = [] }) => (event.node === node ? logged : [])));

async function statusOf(member) {
  const { header, leader, raftTerm } = await member.call('maintenance/status', {});
  return { leads: header.member_id === leader, term: Number(raftTerm) };
}

/** The state of leadership when the stopped leader has exited. */
function succession(before, survivors, logs) {
  return {
    leaders: survivors.filter(({ leads }) => leads).length,
    termsPassed: survivors.map(({ term }) => term - before.term),
    timeoutNows: logs.filter((log) => log.includes('received MsgTimeoutNow')).length,
  };
}

test.skipIf(skipsRealEtcd)('a stopped leader has a successor in the next term before it exits', { timeout: 200_000 }, async () => {
  const members = await Promise.all(NODES.map((node) => RealMember.create(`n${node}`)));
  await Promise.all(members.map((member) => member.start(FLAGS, members)));
  const statuses = await Promise.all(members.map(statusOf));
  const leader = members[statuses.findIndex(({ leads }) => leads)];
  const others = members.filter((member) => member !== leader);
  const before = await statusOf(leader);
  await leader.stop('SIGTERM');
  const after = await Promise.all(others.map(statusOf));
  const real = succession(
    before,
    after,
    others.map(({ log }) => log),
  );

  const lab = startedLab(DEFAULTS);
  const simulatedStatus = (node) => ({ leads: lab.leader === node, term: lab.node(node).term });
  const simulatedBefore = simulatedStatus(1);
  lab.ok(1, 'pkill etcd');
  const logs = [2, 3].map((node) => loggedBy(lab, node));
  expect(succession(simulatedBefore, [2, 3].map(simulatedStatus), logs)).toEqual(real);
  expect(real).toEqual({ leaders: 1, termsPassed: [1, 1], timeoutNows: 1 });
});

test.skipIf(skipsRealEtcd)('a leader that hears from nobody steps down, and does not raise its term', { timeout: 200_000 }, async () => {
  const members = await Promise.all(NODES.map((node) => RealMember.create(`n${node}`)));
  await Promise.all(members.map((member) => member.start(FLAGS, members)));
  const statuses = await Promise.all(members.map(statusOf));
  const leader = members[statuses.findIndex(({ leads }) => leads)];
  const before = await statusOf(leader);
  // To the leader, suspended peers look like a cut network.
  for (const member of members) if (member !== leader) member.signal('SIGSTOP');
  await eventually('the old leader asks for pre-votes', () => /stepped down to follower.*became pre-candidate/s.test(leader.log));
  const after = await statusOf(leader);
  const real = { leads: after.leads, termsPassed: after.term - before.term };

  const lab = startedLab(DEFAULTS);
  const { term } = lab.node(1);
  lab.act({ type: 'partition', groups: [[1], [2, 3]] });
  lab.elapse(10_000);
  expect({ leads: lab.node(1).state === 'StateLeader', termsPassed: lab.node(1).term - term }).toEqual(real);
  expect(real).toEqual({ leads: false, termsPassed: 0 });
});

/** Creates an authority, and for each member a certificate with its name. Returns a function that gives a member's TLS flags. */
function issueCertificates() {
  const folder = temporaryFolder();
  const issue = (name, ...options) => {
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
    execFileSync('openssl', ['req', '-x509', ...key, '-out', `${name}.crt`, '-subj', `/CN=${name}`, ...options], {
      cwd: folder,
      stdio: 'pipe',
    });
  };
  issue('ca');
  for (const node of NODES) issue(`n${node}`, '-CA', 'ca.crt', '-CAkey', 'ca.key', '-addext', 'subjectAltName=IP:127.0.0.1');
  return ({ name }) => [
    '--peer-client-cert-auth',
    `--peer-trusted-ca-file=${join(folder, 'ca.crt')}`,
    `--peer-cert-file=${join(folder, `${name}.crt`)}`,
    `--peer-key-file=${join(folder, `${name}.key`)}`,
  ];
}

test.skipIf(skipsRealEtcd)('a member that allows no peer’s name runs, but only the others commit', { timeout: 200_000 }, async () => {
  const allowed = '--peer-cert-allowed-cn=n9';
  const tlsFlags = issueCertificates();
  const members = await Promise.all(NODES.map((node) => RealMember.create(`n${node}`, 'https')));
  await Promise.all(members.map((member) => member.start([...FLAGS, ...tlsFlags(member)], members)));
  const third = members[2];
  await third.stop('SIGTERM');
  third.launch([...FLAGS, ...tlsFlags(third), allowed], members);
  const errorsIn = (log) => ERRORS.filter((error) => log.includes(error));
  await eventually('each member logs an error', () => members.every(({ log }) => errorsIn(log).length > 0));
  const real = [];
  for (const member of members) {
    const { exit } = await member.etcdctl(['put', 'a', '1', ...(member === third ? ['--command-timeout=2s', '--dial-timeout=2s'] : [])]);
    real.push({ runs: member.isRunning, commits: exit === 0, errors: errorsIn(member.log) });
  }

  const lab = startedLab({ faithful: true });
  lab.ok(3, `etcd ${allowed}`);
  const simulated = NODES.map((node) => {
    const { exit } = lab.type(node, 'etcdctl put a 1');
    return { runs: lab.node(node).health === 'up', commits: exit === 0, errors: errorsIn(loggedBy(lab, node)) };
  });
  expect(simulated).toEqual(real);
  expect(real.map(({ commits }) => commits)).toEqual([true, true, false]);
});
