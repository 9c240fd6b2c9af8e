import { expect, test } from 'vitest';
import { typed } from './typed.testkit.ts';

const INPUT = 'foo bar\nfoobar 12\nkey\nv1\nx\ny\nKey 7 foo foo\nlast';

// The expected texts are the output of GNU grep, sed and coreutils.
test.each([
  ['sed \'s/.*/"&"/g\'', '"foo bar"\n"foobar 12"\n"key"\n"v1"\n"x"\n"y"\n"Key 7 foo foo"\n"last"'],
  ["sed 's/o*/-/g'", '-f- -b-a-r-\n-f-b-a-r- -1-2-\n-k-e-y-\n-v-1-\n-x-\n-y-\n-K-e-y- -7- -f- -f-\n-l-a-s-t-'],
  ["sed 's/^./_/g'", '_oo bar\n_oobar 12\n_ey\n_1\n_\n_\n_ey 7 foo foo\n_ast'],
  ["sed 's/a/b/;s/b/c/'", 'foo cbr\nfoocbr 12\nkey\nv1\nx\ny\nKey 7 foo foo\nlcst'],
  ["sed -e 1d -e '$d'", 'foobar 12\nkey\nv1\nx\ny\nKey 7 foo foo\n'],
  ["sed -n '/key/d'", ''],
  ["sed -E '/^(x|y)$/d'", 'foo bar\nfoobar 12\nkey\nv1\nKey 7 foo foo\nlast'],
  ["sed 's/key/K/ip'", 'foo bar\nfoobar 12\nK\nK\nv1\nx\ny\nK 7 foo foo\nK 7 foo foo\nlast'],
  ["sed -n '$p'", 'last'],
  ['sed p', 'foo bar\nfoo bar\nfoobar 12\nfoobar 12\nkey\nkey\nv1\nv1\nx\nx\ny\ny\nKey 7 foo foo\nKey 7 foo foo\nlast\nlast'],
  ["sed 's|o|\\||'", 'f|o bar\nf|obar 12\nkey\nv1\nx\ny\nKey 7 f|o foo\nlast'],
  ["sed -n '2s/\\([a-z]*\\) \\(.*\\)/\\2 \\1/p'", '12 foobar\n'],
  ["sed 's/\\<foo\\>/X/g'", 'X bar\nfoobar 12\nkey\nv1\nx\ny\nKey 7 X X\nlast'],
  ["grep '\\<foo\\>'", 'foo bar\nKey 7 foo foo\n'],
  ["grep -oP '[0-9]+'", '12\n1\n7\n'],
  ["grep -oP 'foo|foobar'", 'foo\nfoo\nfoo\nfoo\n'],
  ['grep -w foo', 'foo bar\nKey 7 foo foo\n'],
  ['grep -ow foo', 'foo\nfoo\nfoo\n'],
  ['grep -x key', 'key\n'],
  ['grep -n foo', '1:foo bar\n2:foobar 12\n7:Key 7 foo foo\n'],
  ['grep -A1 key', 'key\nv1\n'],
  ['grep -A 1 key', 'key\nv1\n'],
  ['grep -n -B1 -i key', '2-foobar 12\n3:key\n--\n6-y\n7:Key 7 foo foo\n'],
  ['grep -C1 -e v1 -e last', 'key\nv1\nx\n--\nKey 7 foo foo\nlast\n'],
  ['grep -m1 foo', 'foo bar\n'],
  ['grep foo -c', '3\n'],
  ['grep -vc foo', '5\n'],
  ["grep -o '^.'", 'f\nf\nk\nv\nx\ny\nK\nl\n'],
  ['grep --color=never -F .', ''],
  ['tail -n +7', 'Key 7 foo foo\nlast'],
  ['tail -n 0', ''],
  ['tail -2', 'Key 7 foo foo\nlast'],
  ['head -n -6', 'foo bar\nfoobar 12\n'],
  ['head -2', 'foo bar\nfoobar 12\n'],
  ['base64 | base64 --decode', 'foo bar\nfoobar 12\nkey\nv1\nx\ny\nKey 7 foo foo\nlast'],
  ['wc -w', '13\n'],
  ["xargs -I{} echo '<{}>'", '<foo bar>\n<foobar 12>\n<key>\n<v1>\n<x>\n<y>\n<Key 7 foo foo>\n<last>\n'],
])('%s prints what the GNU program prints', (line, output) => {
  const job = typed(line, INPUT);
  expect([job.stdout.take(), job.stderr.take()]).toEqual([output, '']);
});

test.each([
  ['grep -z a', 'grep: option -z is not supported here'],
  ['grep --recursive a', 'grep: option --recursive is not supported here'],
  ['grep -A x a', 'grep: option -A needs a number, not "x"'],
  ['grep a notes.txt', 'grep: notes.txt: No such file or directory'],
  ['sed -i s/a/b/', 'sed: option -i is not supported here'],
  ['sed y/a/b/', 'sed: only s/PATTERN/TEXT/, d and p are supported here, not "y/a/b/"'],
  ["sed 's/a/\\1/'", 'sed: invalid reference \\1 in the replacement'],
  ["sed 's/\\</x/g'", 'sed: \\< is supported only next to a word'],
  ['sort -k2', 'sort: option -k is not supported here'],
  ['uniq -d', 'uniq: option -d is not supported here'],
  ['tr -s a', 'tr: option -s is not supported here'],
])('%s is refused by name', (line, message) => {
  const job = typed(line, INPUT);
  expect([job.stdout.take(), job.stderr.take(), job.exit]).toEqual(['', `${message}\n`, 2]);
});
