/** English: the command line of raftexample. */
export const CURL_EN = {
  label: 'curl command',
  send: 'Send',
  hint: 'Node N has port N2380. Nothing leaves this page.',
  needsId: (response: string) => `${response}. The path must be a member’s id; to write a key, use -XPUT.`,
  problems: {
    program: (_: string) => 'Start the line with curl.',
    quote: (quote: string) => `The quote ${quote} is not closed.`,
    shell: (sign: string) => `There is no shell here. Remove ${sign} or put it in quotes.`,
    option: (option: string) => `${option} is not supported. Use -X for the method and -d for the value.`,
    argument: (option: string) => `${option} needs a value.`,
    file: (value: string) => `${value} would read a file. Use --data-raw to send it as text.`,
    url: (_: string) => 'Give exactly one URL, and quote a value that has spaces.',
    address: (url: string) => `No node is at ${url}. Node 1 is at http://127.0.0.1:12380.`,
    down: (node: string) => `Connection refused: node ${node} is not running.`,
    paused: (node: string) => `Node ${node} is paused and cannot respond. Nothing was sent.`,
    length: (most: string) => `A key needs 1 to ${most} characters, and a value at most ${most}.`,
    id: (most: string) => `Member ids range from 1 to ${most} here.`,
  },
};
