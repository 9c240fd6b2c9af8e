/** English: the advice that follows an error in a step. */
const quoted = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join(', then ');

export const ADVICE_EN = {
  guess: (lines: readonly string[]): string =>
    lines.length === 1 ? `Did you mean ${quoted(lines)}?` : `Did you mean these ${lines.length} lines: ${quoted(lines)}?`,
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
  notes: {
    combined: 'Only expressions can be combined with “and”, so each of these conditions needs its own step.',
    negated: 'A “value” condition cannot be negated, so it states the value that the key should have instead.',
    applied: 'A node has a value once it has applied the committed write.',
    answered:
      '“answered 2” checks that the second request has a response, which may also be a refusal. “pendingCalls > 0” checks that a request is still waiting.',
    pending:
      '“pendingCalls” counts the requests that are waiting for a response. A client gives up after 1s by default, so check this for a shorter time.',
    read: 'A file cannot check what a read returns. “value” checks what the node stores, and “expect safe” fails if a read was stale. To check that a “get” has a response, write “expect answered within 1s”.',
    repeat: 'Write that line once for each message.',
    earlier:
      'To compare with an earlier term, write “let before = term” at that point, and “expect term > before” or “expect term == before” here.',
    log: 'An entry that is not committed has no value yet. To check a log, use its last index, as in “expect nodes[2].last == 2”.',
    timeout: '“campaign” starts an election in timed mode. After “manual on”, use “timeout”.',
    manual: 'This command works only in manual mode, which lasts until “manual off”.',
    join: '“add-machine” starts a node, and “conf-change” must follow to make it a member.',
    heal: '“heal” repairs the whole network. To restore only one link, write “heal 1 <-> 2”.',
    name: 'Put the “let” step where the node has that role.',
    restartAll: 'Keep only the lines for the nodes that need it. To know which they are, name them with “let” before the fault.',
    oneMessage: 'This affects one message that is already in flight. “filter” affects all later messages.',
    filter: 'A filter affects all later messages, until “heal”.',
    perThousand: 'The number is per thousand messages.',
    oneLimit: 'A step has one time limit: “within” waits for a condition, and “for” checks that it lasts.',
    noLoops: 'A file has no loops, branches or random faults, so write out each step.',
  },
};

export type AdviceWords = typeof ADVICE_EN;
export type Note = keyof AdviceWords['notes'] | keyof AdviceWords['lists'];
