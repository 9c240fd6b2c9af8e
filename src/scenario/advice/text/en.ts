/** English: the advice that follows an error in a step. */
const quoted = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join(', then ');

export const ADVICE_EN = {
  guess: (lines: readonly string[]): string =>
    lines.length === 1 ? `Did you mean ${quoted(lines)}?` : `Did you mean these ${lines.length} lines: ${quoted(lines)}?`,
  otherGuess: (lines: readonly string[]): string => `Or did you mean ${quoted(lines)}?`,
  example: (lines: readonly string[]): string => `An example of a valid step is ${quoted(lines)}.`,
  separator: ' ',
  list: (items: readonly string[]): string => items.map((item) => `“${item}”`).join(', '),
  lists: {
    commands: (list: string): string => `Other common steps are ${list}.`,
    conditions: (list: string): string =>
      `Common conditions are ${list}. Only expressions, such as “nodes[1].term > 2”, can be combined with “and”, “or” and “not”.`,
    types: (list: string): string => `The message types are ${list}. For a response, add “reply”, as in “AppendEntries reply”.`,
    fields: (list: string): string => `The fields of a node are ${list}.`,
  },
  /** Each sentence follows one of two guesses, and says how that guess differs from the other. */
  meanings: {
    oneMessage: 'That affects only one message, which must already be in flight.',
    laterMessages: 'That affects all later messages in that direction, whatever their type.',
    laterOfType: 'That affects all later messages of the type, until “heal”.',
    waitingMessages: 'That loses only the messages that are in flight now.',
    noLinks: 'That loses all later messages too, until “heal”.',
    slowLinks: 'That slows the messages between the leader and a follower.',
    slowDisk: 'That slows the node’s disk.',
    crash: 'A crashed node loses everything that is not on its disk.',
    pause: 'A paused node keeps its state, and its messages wait for it.',
    anyRole: 'That chooses nodes by their numbers, so it may include the leader.',
    onlyFollowers: 'That spares the leader.',
    campaign: 'That starts an election, which the node may lose.',
    transfer: 'That asks the current leader to transfer its leadership, so it needs a leader.',
    oneGroup: 'These nodes can then still reach each other.',
    eachAlone: 'Each of these nodes is then alone.',
    onlyBetween: 'That cuts only the links between the two sides.',
    othersAlone: 'That also isolates every node that is not named.',
    lastWaits: 'Only the last command then waits.',
    allWait: 'All the commands then wait.',
    exactly: 'That holds only in this term.',
    atLeast: 'That also holds in later terms.',
    anyResponse: 'That accepts any response, even a refusal.',
    tookEffect: 'That checks that the node has applied the committed write.',
    agreed: 'That checks that all running nodes have applied the same entries by now.',
    safe: 'That checks that no property has been violated, and allows nodes to lag behind.',
  },
  notes: {
    during: 'Steps that should happen during the fault go before the line with “after”, whose time then counts from the last of them.',
    inTurn: 'These steps run one after another, so they do not check the conditions at the same time.',
    whenWaits: 'A file has no branches or loops: “when” waits until its condition holds, and only then takes the action.',
    lowerBound:
      'This condition also holds for every higher number. For an exact number, write a comparison such as “term == 2” or “commit == 2”.',
    anyLeader:
      '“established” accepts any leader. To exclude the current one, write “let old = leader” earlier, and “established not old” here.',
    leaderFirst: 'The leader is the first node to apply a write, which it does once a majority has stored the entry.',
    allRunning: '“all” includes every running node, even an isolated one. To leave a node out, write one step for each of the others.',
    vote: '“RequestVote” is the candidate’s request. The vote itself is a “RequestVote reply”.',
    lostDisk: 'The node must have crashed first, and can never restart afterwards.',
    steadyWrites: 'The steady client sends about that many writes. For an exact number, write one “put” for each.',
    heartbeat: 'A leader sends heartbeats by itself, except in manual mode, where “timeout” makes it send them.',
    option:
      'A step cannot change a setting. Put an option such as “latency: 50ms” in the section “cluster:”, and “seed: 3” above that section.',
    combined: 'Only expressions can be combined with “and”, so each of these conditions needs its own step.',
    negated: 'A “value” condition cannot be negated, so it states the value that the key should have instead.',
    applied: 'A node has a value once it has applied the committed write.',
    answered:
      '“answered 2” checks that the second request has a response, which may also be a refusal. “pendingCalls > 0” checks that a request is still waiting.',
    pending:
      '“pendingCalls” counts the requests that are waiting for a response. A client gives up after 1s by default, so check this for a shorter time.',
    read: 'A file cannot check what a read returns. “value” checks what the node stores, and “expect safe” fails if a read was stale. To check that a “get” has a response, name it by its place among all requests: “expect answered 2 within 1s” waits for the second.',
    allLinks:
      'A step changes only the link that it names. To change every link for the whole run, put an option such as “latency: 50ms” or “loss: 300” (per thousand messages) in the section “cluster:”.',
    repeat: 'Write that line once for each message.',
    earlier:
      'To compare with an earlier term, write “let before = term” at that point, and “expect term > before” or “expect term == before” here.',
    log: 'An entry that is not committed has no value yet. To check a log, use its last index, as in “expect nodes[2].last == 2”.',
    timeout: '“campaign” starts an election in timed mode. After “manual on”, use “timeout”.',
    join: '“add-machine” starts a node, and “conf-change” must follow to make it a member.',
    heal: '“heal” repairs the whole network. To restore only one link, write “heal 1 <-> 2”.',
    name: 'Put the “let” step where the node has that role.',
    restartAll: 'Keep only the lines for the nodes that need it. To know which they are, name them with “let” before the fault.',
    filter: 'A filter affects all later messages, until “heal”.',
    perThousand: 'The number is per thousand messages.',
    oneLimit: 'A step has one time limit: “within” waits for a condition, and “for” checks that it lasts.',
    noLoops: 'A file has no loops, branches or random faults, so write out each step.',
  },
};

export type AdviceWords = typeof ADVICE_EN;
export type Note = keyof AdviceWords['notes'] | keyof AdviceWords['lists'];
export type Meaning = keyof AdviceWords['meanings'];
