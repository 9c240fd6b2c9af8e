import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { framesOfActs, PRESETS, presetScenario } from '#scenario';
import { DEFAULT_SETUP, entriesOf, entryAt, LocalRun, lastIndexOf, leaderOf, Moments, nodeIn, nodeOf, storedOn } from '#sim';
import { sampleOf, sampleSize } from '#testkit/sample';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { entryName } from '../log/cell-text.ts';
import { EN } from '../text/en.ts';
import { sentenceOf, withReferences } from '../text/references.ts';
import { ZH } from '../text/zh.ts';
import { requestState, shownRequests } from './clients/marks.ts';
import { momentHeadline } from './playback.ts';
import { eventSentences } from './step-text.ts';
import { narratedRun, referencedNodes } from './stories.testkit.ts';

const TAGGED = withReferences(EN);
const sent = (frame, type) => frame.flights.filter(({ sentIn, message }) => sentIn === frame.number && message.type === type);

/** For each form of headline with a count, a term or an index: what the frame must then show. */
const CLAIMS = [
  [
    /^Node (\d+) (?:creates|reaches) revision (\d+)/,
    ({ node, was }, [id, revision]) => node(id).server.revision === revision && was(id).server.revision < revision,
  ],
  [/^Node (\d+) compacts the revisions before (\d+)/, ({ node }, [id, revision]) => node(id).server.compacted === revision],
  [/^Node (\d+) stores a lease of (\d+) s/, ({ node }, [id, ttl]) => node(id).server.leases.some((lease) => lease.ttl === ttl)],
  [
    /^The lease of .* expires on node (\d+)/,
    ({ id, was, shown }, [named]) => id === named && was(id).server.leases.some(({ keys }) => shown.includes(keys[0]?.slice(0, 12))),
  ],
  [/^Node (\d+) revokes a lease/, ({ node, was }, [id]) => node(id).server.leases.length < was(id).server.leases.length],
  [/^A client watches .* from revision (\d+)/, ({ node, id }, [from]) => node(id).server.watches.some((watch) => watch.start === from)],
  [/^The watch (?:receives|replays) .*?(\d+)\.$/, ({ node, id }, [revision]) => node(id).server.revision === revision],
  [
    /^Node (\d+) becomes a candidate and starts term (\d+)/,
    ({ node }, [id, term]) => node(id).state === 'StateCandidate' && node(id).term === term,
  ],
  [
    /^Node (\d+) (?:wins the election and )?becomes leader of term (\d+)/,
    ({ node }, [id, term]) => node(id).state === 'StateLeader' && node(id).term === term,
  ],
  [
    /^Two leaders: node (\d+) wins term (\d+), while node (\d+) is still in term (\d+)/,
    ({ node }, [id, term, stale, staleTerm]) =>
      [id, stale].every((each) => node(each).state === 'StateLeader') && node(id).term === term && node(stale).term === staleTerm,
  ],
  [
    /^Node (\d+), the stale leader of term (\d+), still/,
    ({ node, frame }, [id, term]) => node(id).state === 'StateLeader' && node(id).term === term && leaderOf(frame).term > term,
  ],
  [/^Node (\d+) votes for node (\d+) in term (\d+)/, ({ node }, [id, vote, term]) => node(id).vote === vote && node(id).term === term],
  [
    /^Node (\d+) has persisted its vote for node (\d+) in term (\d+)/,
    ({ node }, [id, vote, term]) => node(id).durable.vote === vote && node(id).durable.term === term,
  ],
  [
    /^Node (\d+) has persisted its vote for itself in term (\d+)/,
    ({ node }, [id, term]) => node(id).durable.vote === id && node(id).durable.term === term,
  ],
  [/^Node (\d+) has persisted term (\d+)/, ({ node }, [id, term]) => node(id).durable.term === term],
  [/^Node (\d+) has persisted entr\w+ (?:\d+ to )?(\d+)/, ({ node }, [id, last]) => node(id).durable.last.index === last],
  [/^Node (\d+) has persisted its snapshot up to entry (\d+)/, ({ node }, [id, index]) => node(id).durable.snapshot.index === index],
  [
    /^Node (\d+) (?:sees|becomes a follower in) term (\d+)/,
    ({ node }, [id, term]) => node(id).state === 'StateFollower' && node(id).term === term,
  ],
  [
    /^Node (\d+) follows node (\d+), the leader of term (\d+)/,
    ({ node }, [id, lead, term]) => node(id).lead === lead && node(id).term === term,
  ],
  [
    /^Node (\d+) appends entr\w+ (\d+)(?: to (\d+))?/,
    ({ node, was }, [id, from, to = from]) => lastIndexOf(was(id).log) === from - 1 && lastIndexOf(node(id).log) === to,
  ],
  [
    /^Node (\d+) accepts entr\w+ (\d+)(?: to (\d+))?/,
    ({ node, message }, [id, from, to = from]) =>
      message.index === from - 1 && entryAt(node(id).log, to).term === message.entries.at(-1).term,
  ],
  [
    /^Node (\d+) overwrites conflicting entries with node \d+’s, from entry (\d+)/,
    ({ node, was }, [id, index]) => entryAt(was(id).log, index).term !== entryAt(node(id).log, index)?.term,
  ],
  [
    /^Entr\w+ (\d+)(?: to (\d+))? (?:is|are) committed/,
    ({ node, was, id }, [from, to = from]) => was(id).commit === from - 1 && node(id).commit === to,
  ],
  [
    /^Node (\d+) learns that entr\w+ (\d+)(?: to (\d+))? (?:is|are) committed/,
    ({ node, was }, [id, from, to = from]) => was(id).commit === from - 1 && node(id).commit === to,
  ],
  [
    /^Node (\d+) applies entr\w+ (\d+)(?: to (\d+))?/,
    ({ node, was }, [id, from, to = from]) => was(id).applied === from - 1 && node(id).applied === to,
  ],
  [
    /^Node \d+ learns that node (\d+) has (?:entry|entries up to) (\d+)/,
    ({ message }, [id, index]) => message.from === id && message.index === index && !message.reject,
  ],
  [
    /^Node \d+ learns that node (\d+)(?:’s log has no matching entry| rejected its request with prevLogIndex) (\d+)/,
    ({ message }, [id, index]) => message.from === id && message.index === index && message.reject,
  ],
  [
    /^Node (\d+) confirms that its log matches node (\d+)’s up to entry (\d+)/,
    ({ node, message }, [id, from, index]) => message.from === from && lastIndexOf(node(id).log) >= index,
  ],
  [
    /^The leader, node (\d+), sends (\d+) heartbeats/,
    ({ node, frame }, [id, count]) => node(id).state === 'StateLeader' && sent(frame, 'MsgHeartbeat').length === count,
  ],
  [
    /^Node \d+ (?:rejects|ignores) node (\d+)’s message from stale term (\d+)/,
    ({ node, id, message }, [from, term]) =>
      message.from === from && (message.rpc?.args.term ?? message.term) === term && node(id).term > term,
  ],
  [/^Node (\d+) installs node \d+’s snapshot up to entry (\d+)/, ({ node }, [id, index]) => node(id).log.snapshot.index === index],
  [
    /^Node \d+ sends node (\d+) a snapshot up to entry (\d+)/,
    ({ frame }, [to, index]) =>
      sent(frame, 'MsgSnap').some(({ message }) => message.to === to && message.snapshot.metadata.index === index),
  ],
  [
    /^Node \d+ learns that node (\d+) has everything up to entry (\d+)/,
    ({ node, message }, [id, index]) =>
      message.from === id && message.rpc.args.snapshot.index === index && lastIndexOf(node(id).log) >= index,
  ],
  [/^Node \d+ ignores the snapshot up to entry (\d+)/, ({ message }, [index]) => message.snapshot.metadata.index === index],
  [
    /^Node (\d+) starts a pre-vote for term (\d+)/,
    ({ node }, [id, term]) => node(id).state === 'StatePreCandidate' && node(id).term + 1 === term,
  ],
  [/^Node \d+ grants node (\d+) a pre-vote for term (\d+)/, ({ message }, [from, term]) => message.from === from && message.term === term],
  [
    /^Node \d+ sends entr\w+ (\d+)(?: to (\d+))? to nodes? (\d+)/,
    ({ frame }, [from, to = from, receiver]) =>
      sent(frame, 'MsgApp').some(
        ({ message }) => message.to === receiver && message.index === from - 1 && message.entries.at(-1)?.index === to,
      ),
  ],
  [
    /^Node (\d+) serves the read/,
    ({ node, shown }, [id]) => !shown.includes('=') || [...node(id).pairs].some((pair) => shown.endsWith(` ${pair.join('=')}.`)),
  ],
  [/^Node \d+ can serve the read once entry (\d+)/, ({ message }, [index]) => message.index === index],
];

const NAMED_ENTRIES =
  /[Tt]he no-op of term (\d+)|(\S+=\S*[^\s.])(?: and (?:(\S+=\S*[^\s.])|a (no-op)|(another) entry|(\d+) other entries))?/;

/** Returns the headline with numbers in place of "The leader" and the names of entries: once for each range that the names fit. */
function readings(shown, frame) {
  const node = nodeOf(frame.nodes, nodeIn(frame));
  const text = shown
    .replace(/^The leader (?=[a-z])/, `Node ${leaderOf(frame)?.id} `)
    .replace(`Node ${node?.id}’s entr`, 'Entr')
    .replace('is committed along with the no-op', 'and a no-op are committed');
  const [phrase, term, write = 'no-op', secondWrite, noOp, another, others] = NAMED_ENTRIES.exec(text) ?? [];
  const names = [write, secondWrite, noOp].filter(Boolean);
  const length = names.length + Number(others ?? Boolean(another));
  const log = phrase && node ? entriesOf(node.log) : [];
  const fits = (range) =>
    range.length === length &&
    names.every((name) => range.some((entry) => entryName(EN, entry) === name && entry.term === Number(term ?? entry.term)));
  const ranges = log.map((_, start) => log.slice(start, start + length)).filter(fits);
  const indexes = ([{ index }]) => (length === 1 ? `entry ${index}` : `entries ${index} to ${index + length - 1}`);
  return ranges.length === 0 ? [text] : ranges.map((range) => text.replace(phrase, indexes(range)).replace(/^e/, 'E'));
}

function expectTrue(frame, previous, seen) {
  const { headline: shown, reason = '' } = eventSentences(frame, previous, EN);
  const id = nodeIn(frame);
  const texts = readings(shown, frame);
  const [text] = texts;
  const message = frame.event.flight?.message;
  const context = { frame, id, message, shown, node: (each) => nodeOf(frame.nodes, each), was: (each) => nodeOf(previous.nodes, each) };
  const label = `step ${frame.number}: ${text} ${reason}`;
  expect(`${label} ${Object.values(eventSentences(frame, previous, ZH))}`).not.toMatch(/undefined,|NaN|undefined\S/);
  // A command's numbers are its own arguments, and a terminal's output is the user's text.
  if (frame.event.type === 'command' || frame.event.type === 'elsewhere' || frame.facts.some(({ type }) => type === 'Printed')) return;
  const named = referencedNodes(sentenceOf(eventSentences(frame, previous, TAGGED).headline));
  const involved = [
    id,
    message?.from,
    ...frame.flights.filter(({ sentIn }) => sentIn === frame.number).map((flight) => flight.message.to),
    frame.event.peer,
    ...(/^Two leaders/.test(shown) ? frame.nodes.filter(({ state }) => state === 'StateLeader').map(({ id }) => id) : []),
    context.node(id)?.vote,
    ...frame.facts.map((fact) => fact.node),
    // A violation's headline can name the node whose log or leadership conflicts.
    ...frame.violations.flatMap(({ frame: step, nodes, index }) =>
      step === frame.number ? [...nodes, ...frame.nodes.filter(({ applied }) => index > 0 && applied >= index).map(({ id }) => id)] : [],
    ),
  ];
  for (const node of named) expect(involved, label).toContain(node);
  const claim = CLAIMS.find(([form]) => form.test(text));
  const fresh = frame.violations.slice(previous.violations.length);
  if (fresh.length > 0) {
    const [term, index] = [/term (\d+)/, /entry (\d+)/].map((form) => form.exec(text)?.[1]);
    const isNamed = (violation) => Number(term ?? violation.term) === violation.term && Number(index ?? 0) <= violation.index;
    expect(fresh.some(isNamed), label).toBe(true);
  } else if (claim !== undefined) {
    const numbersIn = (reading) =>
      claim[0]
        .exec(reading)
        .slice(1)
        .map((each) => each && Number(each));
    expect(
      texts.some((reading) => claim[1](context, numbersIn(reading))),
      label,
    ).toBe(true);
    seen.add(claim);
  } else if (!/client|is discarded|are discarded/.test(text)) {
    expect(
      text.replace(/[Nn]odes? \d+((, | and )\d+)*|region \d+|heartbeat \d+|at \S+\.$/g, ''),
      `a number without a check, ${label}`,
    ).not.toMatch(/\d/);
  }
  const tally = /It has (\d+) (?:pre-)?votes?/.exec(reason);
  if (tally !== null)
    expect(
      context.node(id).votes.filter(({ granted }) => granted),
      label,
    ).toHaveLength(Number(tally[1]));
  if (/reply had to wait/.test(reason)) expect([...sent(frame, 'MsgAppResp'), ...sent(frame, 'MsgVoteResp')], label).not.toEqual([]);
  if (/nothing to send/.test(reason))
    expect(
      frame.flights.filter(({ sentIn }) => sentIn === frame.number),
      label,
    ).toEqual([]);
  if (/^It requests votes/.test(reason)) expect(sent(frame, 'MsgVote'), label).not.toEqual([]);
}

test('every count, node and index in the headlines of the presets agrees with its frame', () => {
  const seen = new Set();
  for (const { id } of sampleOf(PRESETS, 4)) {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS);
    if (scenario.cluster.regions.length > 0) continue;
    const { frames } = playedOnce(scenario, framesOfActs(scenario) + 300);
    const checked = frames.slice(1, 600);
    // Well after the last command, the heartbeats and their responses repeat themselves.
    const settled = framesOfActs(scenario) + 50;
    const isRoutine = ({ number, event }) => number > settled && event.flight?.message.type.startsWith('MsgHeartbeat');
    for (const frame of [...checked.filter((each) => !isRoutine(each)), ...sampleOf(checked.filter(isRoutine), 11)]) {
      expectTrue(frame, frames[frame.number - 1], seen);
    }
  }
  expect(seen.size).toBeGreaterThan(20);
});

test.each([undefined, 'paper'])('and so do those of random runs with faults, algorithm %s', async (algorithm) => {
  const program = algorithm && (await fetchProgram({ algorithm }));
  const seen = new Set();
  for (let seed = 1; seed <= sampleSize(6, 3); seed++) {
    const setup = { ...DEFAULT_SETUP, ...(algorithm && { algorithm }), loss: 50, duplicate: 50, reorder: true };
    const run = new LocalRun(setup, seed, { program });
    for (let step = 1; step < 700; step++) {
      const node = 1 + (((seed * 7 + step * step) % 11) % 5);
      const commands = [
        { type: 'request', node: leaderOf(run.head)?.id ?? node, op: { type: 'put', key: 'x', value: `${step}` } },
        { type: 'partition', groups: [[node], [1, 2, 3, 4, 5].filter((id) => id !== node)] },
        { type: 'request', node, op: { type: 'put', key: 'y', value: `${step}` } },
        { type: nodeOf(run.head.nodes, node).health === 'up' ? 'crash' : 'restart', node },
        { type: 'heal-all' },
      ];
      if (step % 23 === 0) run.act(commands[(step / 23) % commands.length]);
      else run.step();
    }
    const moments = new Moments(setup);
    for (const frame of run.frames.slice(1)) {
      expectTrue(frame, run.frames[frame.number - 1], seen);
      moments.add(run.frames[frame.number - 1], frame);
    }
    for (const moment of moments.all().filter(({ type }) => type === 'commit')) {
      const { frame, node, index } = moment.parts[0];
      const [{ have, voters }] = storedOn(nodeOf(run.frames[frame].nodes, node), index);
      expect(momentHeadline(narratedRun(setup, run.frames), moment, EN)).toContain('committed');
      expect(2 * have.length).toBeGreaterThan(voters.length);
    }
  }
  expect(seen.size).toBeGreaterThan(5);
});

/** Isolates the leader with `followers` others, writes to it, waits for the new leader, and heals. */
async function loseWrite(algorithm, followers, waitsForTimeout) {
  const run = new LocalRun({ ...DEFAULT_SETUP, ...(algorithm && { algorithm }) }, 11, {
    program: algorithm && (await fetchProgram({ algorithm })),
  });
  const until = (holds) => {
    while (!holds(run.head)) run.step();
  };
  const put = (node, value) => run.act({ type: 'request', node, op: { type: 'put', key: 'x', value } });
  until((frame) => leaderOf(frame) !== undefined && frame.time > 400_000);
  const old = leaderOf(run.head).id;
  const others = [1, 2, 3, 4, 5].filter((id) => id !== old);
  run.act({ type: 'partition', groups: [[old, ...others.slice(0, followers)], others.slice(followers)] });
  put(old, '7');
  expect(shownRequests(run.head.calls).map(requestState)).toEqual(['waiting']);
  until((frame) => leaderOf(frame).id !== old);
  put(leaderOf(run.head).id, '8');
  until(({ calls }) => calls[1].status === 'answered');
  expect(shownRequests(run.head.calls).map(requestState)).toEqual(['waiting', 'done']);
  if (waitsForTimeout) until(({ calls }) => calls[0].status !== 'pending');
  const healed = run.act({ type: 'heal-all' });
  until(({ time }) => time > healed.time + 200_000);
  const losses = run.frames.slice(1).filter((frame) => /discarded/.test(eventSentences(frame, run.frames[frame.number - 1], EN).headline));
  expect(losses).toHaveLength(1);
  const [frame] = losses;
  const holders = ({ nodes }) =>
    nodes.filter(({ log }) => log.buffer.slice(0, log.length).some(({ data }) => /"7"/.test(new TextDecoder().decode(data))));
  expect([holders(run.frames[frame.number - 1]).length, holders(frame).length]).toEqual([1, 0]);
  return { run, frame, texts: [EN, ZH].map((text) => eventSentences(frame, run.frames[frame.number - 1], text)) };
}

test.each([undefined, 'paper'])(
  'a lost write is named when its last copy goes, with what its client knows, algorithm %s',
  async (algorithm) => {
    const { texts } = await loseWrite(algorithm, 1, false);
    expect(texts.map(({ headline: text }) => text)).toEqual(['x=7 is discarded.', 'x=7 被丢弃。']);
    expect(texts[0].reason).toMatch(/^It was never committed\. Its client is still waiting\./);
    const late = await loseWrite(algorithm, 0, true);
    expect(late.texts[0].reason).toMatch(/^It was never committed\. Its client got no response\./);
    expect(shownRequests(late.frame.calls).map(requestState)).toEqual(['unknown']);
  },
);
