import { expect, test } from 'vitest';
import { startedLab } from '../conformance/lab.testkit.ts';
import { typed } from './typed.testkit.ts';

const STATUS = '[{"Status":{"header":{"member_id":10276657743932975437,"revision":7},"key":"Y2l0eQ==","a b":[1,"x\\"]"]}}]\n';

// The expected texts are the output of dash, GNU coreutils and jq 1.7.
test.each([
  ['# echo gone\necho kept # too', 'kept\n'],
  ['echo a\\\nb "c\\\nd"', 'ab cd\n'],
  ['sleep 1s; sleep 0.1m .5; echo up', 'up\n'],
  ['[ -f nothing ] || [ -e nothing ] || [ -d nothing ] || echo none', 'none\n'],
  ['[ 9007199254740993 -gt 9007199254740992 ] && [ -n ] && [ ! ] && ! [ ] && echo yes', 'yes\n'],
  ['seq 10 10 30', '10\n20\n30\n'],
  ['seq 3 -2 -1; seq 2 1', '3\n1\n-1\n'],
  ['seq -w -s, 8 10', '08,09,10\n'],
  ['seq 25000 | tail -1', '25000\n'],
  ['dd if=/dev/zero bs=4K count=2 2>/dev/null | wc -c', '8192\n'],
  ['dd if=/dev/urandom bs=1kB count=1K status=none | wc -c; head -c 1M /dev/zero | wc -c', '1024000\n1048576\n'],
  ['sleep 2 && echo late & echo early', 'early\nlate\n'],
  ['for i in 3 1 2; do { sleep $i; echo $i; } & done; wait; echo done', '1\n2\n3\ndone\n'],
  ['a=1; a=2 & wait; false & echo $a $?', '1 0\n'],
  ['nothing &>/dev/null; echo $?', '127\n'],
  ['echo -e "a\\tb"; env A=1 sh -c \'echo $A\'', 'a\tb\n1\n'],
  ["printf '%-3s|%03d|%x\\n' a -5 9007199254740993", 'a  |-05|20000000000001\n'],
  ["printf 'a b\\nc\\n' | wc; echo a | wc -lc", '      2       3       6\n      1       2\n'],
  ["echo Ab1 | tr '[:upper:]' '[:lower:]' | tr -d '[:digit:]'", 'ab\n'],
  ["printf '2\\nx\\n-1\\n02\\n' | sort -nu", '-1\nx\n2\n'],
  ["echo a b c | awk '{print NF, $NF}'", '3 c\n'],
  ['./etcdctl version | head -1 | cut -d: -f1', 'etcdctl version\n'],
  ["jq -c '.[0].Status.header'", '{"member_id":10276657743932975437,"revision":7}\n'],
  ["jq -r '.[] | .Status.key | @base64d'", 'city\n'],
  ['jq \'.[-1].Status["a b"]\'', '[\n  1,\n  "x\\"]"\n]\n'],
  ["echo '{\"a\":[1]} {}' | jq '.a | length'", '1\n0\n'],
])('%s', (line, output) => {
  const job = typed(line, STATUS);
  expect([job.stdout.take(), job.stderr.take(), job.exit]).toEqual([output, '', 0]);
});

test.each([
  ['sleep soon', "sleep: invalid time interval 'soon'"],
  ['sleep', 'sleep: missing operand'],
  ['[ -x a ]', '[: operator -x is not supported here'],
  ['[ a = a -a b = c ]', '[: operator -a is not supported here'],
  ['[ a = a', '[: missing ]'],
  ['seq -f %g 3', 'seq: option -f is not supported here'],
  ['seq 1 0 3', 'seq: the increment must not be 0'],
  ['seq 0 0.5 1', "seq: only whole numbers of up to 15 digits are supported here, not '0.5'"],
  ['dd if=/dev/zero count=1 of=x', 'dd: operand of= is not supported here'],
  ['dd if=x count=1', 'dd: needs count= and if=/dev/zero or if=/dev/urandom here'],
  ['head -c 3 notes', 'head: notes: No such file or directory'],
  ['env -i true', 'env: option -i is not supported here'],
  ['printf %f 1', 'printf: %f is not supported here'],
  ['printf %d x', 'printf: x: expected a whole number'],
  ['cat -n', 'cat: option -n is not supported here'],
  ['cut -d,', 'cut: needs one list of fields (-f) or characters (-c), such as 1,3-5'],
  ["tr '[:punct:]' x", 'tr: [:punct:] is not supported here'],
  ["awk '{print length}'", 'awk: length is not supported here'],
  ['xargs -n x', 'xargs: option -n needs a number from 1 on'],
  ['curl -u root localhost:2379', 'curl: option -u is not supported here'],
  ['curl --cacert a localhost:2379', 'curl: option --cacert is not supported here'],
  ['curl -o a localhost:2379', 'curl: option -o supports only /dev/null here'],
  ["curl -w '%{time_total}' localhost:2379", 'curl: %{time_total} is not supported here'],
  ["jq 'map(.a)'", 'jq: only paths, length, keys and @base64d are supported here, not "map(.a)"'],
  ['jq .', 'jq: parse error: the input is not JSON: a'],
  ['read -t 1 a', 'sh: 1: read: option -t is not supported here'],
  ['export -p', 'sh: 1: export: option -p is not supported here'],
  ['for i in 1; do break 2; done', 'sh: 1: break: 2 is not supported here'],
  ['exit now', 'sh: 1: exit: Illegal number: now'],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: shell syntax.
  ['echo ${#a}', 'sh: 1: only ${NAME} and ${NAME:-TEXT} are supported here'],
  ['echo $!', 'sh: 1: $! is not supported here'],
])('%s is refused', (line, message) => {
  const job = typed(line);
  expect([job.stdout.take(), job.stderr.take(), job.exit]).toEqual(['', `${message}\n`, 2]);
});

test('a loop that is stopped says so', () => {
  const job = typed('while a=1; do b=1; done; echo after', '', 1);
  expect([job.stdout.take(), job.stderr.take(), job.exit]).toEqual(['', 'sh: 1: the loop was stopped after 10000 rounds\n', 2]);
});

test('a line runs until its background commands end, or until Ctrl-C', () => {
  const job = typed('sleep 1h & echo started');
  expect([job.stdout.take(), job.exit]).toEqual(['started\n', undefined]);
  job.interrupt();
  job.resume();
  expect(job.exit).toBe('SIGINT');
});

test('conditions see the files of the machine, and a watch in the background sees later puts', () => {
  const lab = startedLab();
  const line = './etcdctl snapshot save a.db &>/dev/null; [ -f a.db ] && [ -e a.db ] && [ ! -d a.db ] && [ ! -f b.db ] && echo saved';
  expect(lab.ok(1, line)).toBe('saved\n');
  const watch = `curl -N localhost:2379/v3/watch -d '{"create_request":{"key":"YQ=="}}' &`;
  expect(lab.type(2, `${watch}\nsleep 1s; etcdctl put a 1 >/dev/null`, 3_000).stdout).toMatch(/"created":true.*\n.*"value":"MQ=="/);
  expect(lab.ok(3, "etcdctl endpoint status -w json | jq '.[0].Status.header.revision'")).toBe('2\n');
});

test('help lists the programs', () => {
  expect(typed('help').stdout.take()).toMatch(/etcdctl help.*\bjq\b/s);
});
