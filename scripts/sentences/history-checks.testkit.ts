/** The checks of sentences about leaders, elections, nodes that return, faults and violations. request-checks.testkit.ts explains the rows. */
import { isLivenessProperty, LIMITS } from '#sim';
import { EN } from '#view/text';
import { hasCommitted, leads, runs } from './evidence.testkit.ts';
import { eachNode, exactlyNodes, isDuration, NODE, NODES, NUMBER, numbersIn } from './patterns.testkit.ts';

/** The lines Safety and Liveness each speak of their own properties. A headline speaks of all. */
const violationsOfLine = ({ last, lineKey }) =>
  last.violations.filter(({ property }) => lineKey === undefined || isLivenessProperty(property) === (lineKey === 'liveness'));
const latestWin = (run, id) => run.leaders.findLast(({ node }) => node === +id);
const leadsAfterWin = (run, id) => leads(run.node(id)) && run.leading[0].term === run.node(id).term;
const predecessorOf = (run, id) => run.leaders.findLast(({ term }) => term < latestWin(run, id).term);

/** The check of each way in which a leadership can end. `after` is the node at that step. */
const ENDS = [
  [/^crashed$/, ({ after }) => after.health === 'down'],
  [/^stopped itself$/, ({ after }) => after.health === 'stopped'],
  [/^stepped down when it learned of term (\d+)$/, ({ after }, term) => after.term === +term],
  [
    /^stepped down when it learned of term (\d+) from node (\d+)$/,
    ({ after, frame }, term, id) => after.term === +term && frame.event.flight.message.from === +id,
  ],
  [
    /^transferred$/,
    ({ run, after }) =>
      run.campaigns.some((each) => each.startedBy === after.id && each.term === after.term && run.hasWon(each.node, each.term)),
  ],
  [/^stepped down without a quorum$/, ({ frame }) => frame.facts.some(({ type }) => type === 'QuorumLost')],
  [/^no longer a voter$/, ({ after }) => !after.conf.voters.includes(after.id)],
  [/^stepped down$/, ({ after }) => after.health === 'up'],
];

const LEADERSHIP = String.raw`node \d+ \(term \d+[^)]*\)`;

function isLeadership(run, leader, text) {
  const [, id, term, end] = /(\d+) \(term (\d+)(?:, (.*))?\)/.exec(text);
  if (leader?.node !== +id || leader.term !== +term) return false;
  if (end === undefined || leader.ended === undefined) return end === leader.ended;
  const ending = { run, frame: run.frames[leader.ended], after: run.node(id, leader.ended) };
  return ENDS.some(([pattern, passes]) => pattern.test(end) && passes(ending, ...pattern.exec(end).slice(1)));
}

const lostCampaigns = (run, id) =>
  run.campaigns.filter(({ node, term, isPreVote }) => node === +id && (isPreVote || !run.hasWon(node, term)));
const timesIn = (text = '0') => ({ once: 1, twice: 2 })[text] ?? Number.parseInt(text, 10);
const TIMES = String.raw`(once|twice|\d+ times)`;
const DENIALS = {
  'its log was out of date': ({ reason }) => reason === 'log-behind',
  'others had a leader': ({ type, reason }) => type === 'VoteIgnored' || reason === 'leader-known',
  'others had already voted': ({ reason }) => reason === 'already-voted',
};

function hasLost(run, id, onlyTerm, times, lastTerm, preVotes, denial) {
  const lost = lostCampaigns(run, id);
  const terms = lost.filter(({ isPreVote }) => !isPreVote).map(({ term }) => term);
  const term = onlyTerm ?? lastTerm;
  const isDenied =
    denial === undefined || run.factsOf('VoteRejected', 'VoteIgnored').some(({ fact }) => fact.candidate === +id && DENIALS[denial](fact));
  return (
    (term === undefined || terms.at(-1) === +term) &&
    terms.length >= timesIn(times) &&
    lost.length - terms.length >= timesIn(preVotes) &&
    isDenied &&
    (denial === undefined || (onlyTerm ? 1 : timesIn(times)) + timesIn(preVotes) === 1)
  );
}

const failedTerms = (run) =>
  [...new Set(run.campaigns.filter(({ isPreVote }) => !isPreVote).map(({ term }) => term))].filter(
    (term) => !run.leaders.some((leader) => leader.term === term),
  );

const committedBy = (run, step) => run.commits.filter((commit) => commit.step <= step).map(({ entry }) => entry);
const lacksSome = (node, entries) => entries.some((entry) => !hasCommitted(node, entry));
/** Steady writes keep every follower a little behind. */
function isCaughtUp(run, node) {
  const entries = committedBy(run, run.to);
  const highest = Math.max(...entries.map(({ index }) => index)) - (run.last.steady?.every ? 2 : 0);
  return (
    runs(node) &&
    !lacksSome(
      node,
      entries.filter(({ index }) => index <= highest),
    )
  );
}

/** Returns true if the node passes at the start of the range, or for some command of it that can have brought it back. */
function sinceReturn(run, node, passes) {
  const touches = ({ step, command }) =>
    /^(restart|resume)$/.test(command.type) ? command.node === node.id : run.frames[step].links !== run.frames[step - 1].links;
  return passes(run.from) || run.commands.some((each) => each.step > run.from && touches(each) && passes(each.step));
}

/** Asks the running nodes that have committed the most. */
function isMember({ last }, { id }) {
  const running = last.nodes.filter(({ health }) => health === 'up');
  const highest = Math.max(...running.map(({ commit }) => commit));
  return running.some(({ commit, conf }) => commit === highest && [...conf.voters, ...conf.votersOutgoing, ...conf.learners].includes(id));
}

const installs = (run, { id }, since) => run.factsOf('SnapshotInstalled').some(({ node, step }) => node === id && step >= since);
const wasBehind = (run, { id }, step) => lacksSome(run.node(id, step), committedBy(run, step));
const caughtUp = (passes) => (run, ids) =>
  eachNode(run, ids, (node) => isCaughtUp(run, node) && sinceReturn(run, node, (step) => passes(run, node, step)));

const NODE_FAULTS = {
  'slow clock': ({ tickPerMille }) => tickPerMille > 1_000,
  'fast clock': ({ tickPerMille }) => tickPerMille < 1_000,
  'slow disk': ({ flushLatency }, setup) => flushLatency > setup.flushLatency,
  'next fsync fails': ({ failNextFlush }) => failNextFlush,
  'disk full': ({ capacity }) => capacity === 0,
  'small disk': ({ capacity }) => capacity > 0 && capacity < LIMITS.diskBytes,
  'fake fsync': ({ lying }) => lying,
  'no snapshot reports': ({ feedbackMuted }) => feedbackMuted,
  'bit flipped': ({ damaged }) => damaged,
  'disk lost': ({ lost }) => lost,
};

const LINK_FAULTS = [
  ['cut', 'cut:', ({ cut }) => cut],
  ['loss', 'message loss on', ({ loss }) => loss > 0],
  ['drops', 'some kinds of messages are dropped on', ({ drops }) => drops?.length > 0],
  ['holds', 'some kinds of messages are held on', ({ holds }) => holds?.length > 0],
  ['hold', 'messages are held on', ({ hold }) => hold],
  ['delay', 'high latency on', ({ latency, jitter }, setup) => latency + jitter > setup.latency + setup.jitter],
  ['duplicate', 'duplicates on', ({ duplicate }) => duplicate > 0],
  ['reorder', 'messages can be reordered on', ({ reorder }) => reorder],
];

export const linkOf = ({ last, setup }, from, to) => last.links.find((link) => link.from === +from && link.to === +to) ?? setup;

function eachLink(run, text, passes) {
  const isFaulty = (link) => passes(link, run.setup);
  if (text === 'every link') return [run.setup, ...run.last.links].every(isFaulty);
  if (text.endsWith('links')) return run.last.links.filter(isFaulty).length >= Number.parseInt(text, 10);
  const ways = [...text.matchAll(/(\d+) ([→⇄]) (\d+)/g)];
  return ways.every(([, from, arrow, to]) => isFaulty(linkOf(run, from, to)) && (arrow === '→' || isFaulty(linkOf(run, to, from))));
}

function isPartition(run, text) {
  const groups = text.split('|').map(numbersIn);
  const isApart = (group) =>
    groups.every((other) => other === group || group.every((from) => other.every((to) => linkOf(run, from, to).cut)));
  return groups.flat().length === run.last.nodes.length && groups.every(isApart);
}

function hasNoFault({ last, setup }) {
  const isSound = (node) => (runs(node) || node.incarnation === 0) && !Object.values(NODE_FAULTS).some((has) => has(node.faults, setup));
  const isPlain = (link) => LINK_FAULTS.every(([, , has]) => !has(link, setup) || has(setup, setup));
  return last.nodes.every(isSound) && last.links.every(isPlain);
}

function ledThroughout(run, id) {
  return run.frames.slice(run.commands.find(({ step }) => step > run.from)?.step ?? run.from).every(({ nodes }) => leads(nodes[id - 1]));
}

export const HISTORY_CHECKS = [
  ['summary.headline.elected', `${NODE} has won term ${NUMBER}`, (run, id, term) => leadsAfterWin(run, id) && run.node(id).term === +term],
  [
    'summary.headline.reelected',
    `${NODE} lost its leadership and won it back`,
    (run, id) => leadsAfterWin(run, id) && predecessorOf(run, id)?.node === +id,
  ],
  [
    'summary.headline.tookOver',
    `${NODE} has taken over`,
    (run, id) => leadsAfterWin(run, id) && run.leaders.some(({ node, term }) => node !== +id && term < run.node(id).term),
  ],
  ['summary.headline.ledThroughout', `${NODE} led throughout`, ledThroughout],
  ['summary.headline.leads story.state.leads', `${NODE} (?:leads|is the leader)`, (run, id) => leads(run.node(id))],
  [
    'summary.headline.notMembers',
    `${NODES} ha(?:s|ve) yet to join the cluster`,
    (run, ids) => eachNode(run, ids, ({ id }) => run.last.nodes.every(({ conf }) => ![...conf.voters, ...conf.learners].includes(id))),
  ],
  [
    'summary.headline.stayedLeader',
    `${NODES} (started|tried to start) (?:an election|elections), but ${NODE} stayed the leader`,
    (run, ids, words, id) =>
      ledThroughout(run, id) &&
      eachNode(run, ids, (node) => lostCampaigns(run, node.id).some(({ isPreVote }) => !isPreVote || words !== 'started')),
  ],
  [
    'summary.headline.notElected',
    `${NODES} did not win`,
    (run, ids) => {
      // With PreVote, a former leader can campaign without leaving the term that it has won.
      const hasWonInRange = ({ id, term }) => latestWin(run, id)?.term === term && (latestWin(run, id).ended ?? run.to) > run.from;
      return eachNode(run, ids, (node) => lostCampaigns(run, node.id).length > 0 && !hasWonInRange(node));
    },
  ],
  [
    'summary.headline.noLeaderAfter',
    `no leader after ${NUMBER} failed elections`,
    (run, count) => run.leader === undefined && failedTerms(run).length >= +count,
  ],
  [
    'summary.headline.manyLeaders',
    String.raw`${NUMBER} new leaders in ([\d.]+ m?s)`,
    (run, count, time) =>
      [run.from, ...run.commands.map(({ step }) => step), ...run.requests.map(({ step }) => step)].some(
        (since) =>
          run.leaders.filter(({ won }) => won > since).length === +count && isDuration(time, run.last.time - run.frames[since].time),
      ),
  ],
  ['summary.leaders.won', `${NODE} won term ${NUMBER}`, (run, id, term) => run.hasWon(+id, +term)],
  ['summary.leaders.noneAfter', 'no node was elected', (run) => run.leaders.length === 0],
  ['summary.leaders.noneAfter', `no node was elected after term ${NUMBER}`, (run, term) => run.leaders.at(-1).term === +term],
  [
    'summary.leaders.ended',
    `the leader of term ${NUMBER}, ${NODE}, (?:was |is )?(.*)`,
    (run, term, id, end) => run.leaders.some((leader) => isLeadership(run, leader, `${id} (term ${term}, ${end})`)),
  ],
  ['summary.leaders.none', 'none', (run) => run.leadersInRange.length === 0],
  [
    'summary.leaders.listed',
    `(${LEADERSHIP}(?:, then ${LEADERSHIP})*)(, then none)?`,
    (run, list, isVacant) => {
      const named = list.split(', then ');
      const isListed =
        named.length === run.leadersInRange.length && named.every((text, at) => isLeadership(run, run.leadersInRange[at], text));
      return isListed && Boolean(isVacant) === (run.leading.length === 0);
    },
  ],
  [
    'summary.leaders.counted',
    String.raw`${NODE} \(term ${NUMBER}\), then ${NUMBER} more among ${NODES}`,
    (run, id, term, count, ids) => {
      const [first, ...later] = run.leadersInRange;
      return (
        first.node === +id &&
        first.term === +term &&
        later.length === +count &&
        exactlyNodes(run, ids, (each) => later.some(({ node }) => node === each.id))
      );
    },
  ],
  ['summary.leaders.counted', `the latest is (${LEADERSHIP})`, (run, text) => isLeadership(run, run.leaders.at(-1), text)],
  [
    'summary.elections.campaigned',
    `${NODE} (?:campaigned (?:in term ${NUMBER}|${TIMES} up to term ${NUMBER}))?(?: and )?(?:asked for pre-votes ${TIMES})?, without success(?:: (.*))?`,
    hasLost,
  ],
  [
    'summary.elections.several',
    `${NODES} campaigned ${NUMBER} times without success`,
    (run, ids, count) =>
      eachNode(run, ids, ({ id }) => lostCampaigns(run, id).length > 0) &&
      run.last.nodes.flatMap(({ id }) => lostCampaigns(run, id)).length >= +count,
  ],
  ['summary.elections.failedTerms', `${NUMBER} terms had no leader`, (run, count) => failedTerms(run).length >= +count],
  [
    'summary.elections.failedTerms',
    'there was no leader in terms? (.*)',
    (run, terms) => numbersIn(terms).every((term) => !run.leaders.some((leader) => leader.term === term)),
  ],

  [
    'summary.catchUp.entries',
    `${NODES} ha(?:s|ve) caught up from the log`,
    caughtUp((run, node, step) => wasBehind(run, node, step) && !installs(run, node, step)),
  ],
  ['summary.catchUp.snapshot', `${NODES} ha(?:s|ve) caught up from a snapshot`, caughtUp(installs)],
  [
    'summary.catchUp.behind',
    `${NODES} ha(?:s|ve) not caught up`,
    (run, ids) => eachNode(run, ids, (node) => isMember(run, node) && lacksSome(node, committedBy(run, run.to))),
  ],

  ['summary.faults.partition', 'partition (.*)', isPartition],
  [
    'summary.faults.ofNodes.down',
    `${NODES} (?:is|are) down`,
    (run, ids) => exactlyNodes(run, ids, ({ health, incarnation }) => health === 'down' && incarnation > 0),
  ],
  [
    'summary.faults.ofNodes.stopped',
    `${NODES} ha(?:s|ve) stopped`,
    (run, ids) => exactlyNodes(run, ids, ({ health }) => health === 'stopped'),
  ],
  [
    'summary.faults.ofNodes.paused',
    `${NODES} (?:is|are) paused`,
    (run, ids) => exactlyNodes(run, ids, ({ health, paused }) => health === 'up' && paused),
  ],
  [
    'summary.faults.ofNodes.beyond-model',
    `${NODES} (?:is|are) outside the fault model`,
    (run, ids) => exactlyNodes(run, ids, ({ faults }) => faults.beyondModel),
  ],
  ...Object.entries(NODE_FAULTS).map(([word, has]) => [
    'summary.faults.onNodes',
    `${word} on ${NODES}`,
    (run, ids) => exactlyNodes(run, ids, ({ faults }) => has(faults, run.setup)),
  ]),
  ...LINK_FAULTS.map(([key, words, has]) => [
    `summary.faults.ofLinks.${key} summary.faults.links summary.faults.manyLinks`,
    `${words} (.*)`,
    (run, links) => eachLink(run, links, has),
  ]),
  ['compare.absent.faults', 'none in effect', hasNoFault],

  [
    'summary.violated',
    'violated: (.*)',
    (run, names) =>
      violationsOfLine(run)
        .reduce((rest, { property }) => rest.replace(EN.screen.property[property], ''), names)
        .replace(/,|and| /g, '') === '',
  ],
  ['summary.violated', 'Raft does not promise that here', (run) => violationsOfLine(run)[0]?.expected === true],
  ['compare.absent.safety', 'no violation', (run) => violationsOfLine(run).length === 0],
  ['compare.absent.liveness', 'no violation', (run) => violationsOfLine(run).length === 0],
];
