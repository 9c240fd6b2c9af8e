/** Masks for the values that differ from run to run in recorded sessions. */

/** Ids that the server draws are {1}, {2}… in the order of their coming. */
export class DrawnIds {
  private readonly ids: string[] = [];
  private readonly fixed: ReadonlySet<string>;

  /** `fixed`: ids that are the same in every run, in hexadecimal digits. */
  constructor(fixed: Iterable<string>) {
    this.fixed = new Set(fixed);
  }

  hide(line: string): string {
    return line
      .replace(/\b[0-9a-f]{15,16}\b/g, (id) => {
        if (this.fixed.has(id.replace(/^0+/, '')) || /^\d{15}$/.test(id)) return id;
        if (!this.ids.includes(id)) this.ids.push(id);
        const shown = `{${this.ids.indexOf(id) + 1}}`;
        // In a table it keeps its place.
        return line.startsWith('|') ? shown.padStart(id.length) : shown;
      })
      .replace(/\b\d{17,20}\b/g, (number) => {
        const at = this.ids.findIndex((id) => BigInt(`0x${id}`) === BigInt(number));
        return at < 0 ? number : `{${at + 1} decimal}`;
      });
  }

  /** A command that names them, as it is to be typed. */
  show(line: string): string {
    return line.replace(/\{(\d+)\}/g, (_, place) => this.ids[Number(place) - 1] ?? '');
  }
}

const COLUMNS = ['DB SIZE', 'IN USE', 'PERCENTAGE NOT IN USE', 'RAFT TERM', 'RAFT INDEX', 'RAFT APPLIED INDEX', 'TOOK'];

/** Sizes, Raft terms and indexes, times become ~; help texts (usage). */
export function mask(lines: readonly string[]): readonly string[] {
  return maskTable(withoutUsage(lines))
    .map(maskLine)
    .map((line) => (line.trim() === '' ? '(blank)' : line));
}

function withoutUsage(lines: readonly string[]): readonly string[] {
  const start = lines.findIndex((line) => /^(2> )?(NAME|Usage):/.test(line));
  if (start < 0) return lines;
  return [...lines.slice(0, start), '(usage)', ...lines.slice(start).filter((line) => /^(2> Error|exit)/.test(line))];
}

function maskLine(line: string): string {
  return line
    .replace(/("(?:raft_?[tT]erm|raftIndex|raftAppliedIndex|dbSize|dbSizeInUse|took|ttl)":)("[^"]*"|\d+)/g, '$1~')
    .replace(/^("(?:RaftTerm|RaftIndex|RaftAppliedIndex|DBSize|DBSizeInUse|Took)" : ).*/, '$1~')
    .replace(/took( =|:)? [\d.]+[a-zµ]+/, 'took$1 ~')
    .replace(/remaining\(\d+s\)/, 'remaining(~s)')
    .replace(
      /^((?:http|127)\S+, [0-9a-f{}]+, 3\.\d+\.\d+, [\d.]*), [^,]+, [^,]+, [^,]+, ([^,]+, \w+, \w+), \d+, \d+, \d+/,
      '$1, ~, ~, ~, $2, ~, ~, ~',
    );
}

/** A column that varies is as wide as its title. */
function maskTable(lines: readonly string[]): readonly string[] {
  const titles = lines
    .find((line) => /^\| +[A-Z]/.test(line))
    ?.split('|')
    .map((title) => title.trim());
  if (!titles?.some((title) => COLUMNS.includes(title))) return lines;
  return lines.map((line) => {
    const edge = line[0];
    if (edge !== '|' && edge !== '+') return line;
    const cells = line.split(edge).map((cell, i) => {
      const title = titles[i] ?? '';
      if (!COLUMNS.includes(title)) return cell;
      if (edge === '+') return '-'.repeat(title.length + 2);
      if (cell.trim() === title) return ` ${title} `;
      return `${(cell.trim() === '' ? '' : '~').padStart(title.length + 1)} `;
    });
    return cells.join(edge);
  });
}

/** Members are listed by their ids: those whose id was drawn come last here, in the order of their coming. */
export function arrange(lines: readonly string[]): readonly string[] {
  const isMember = (line: string) => /^(\| +)?(\{\d+\}|[0-9a-f]{14,16})( \||, (un)?started)/.test(line);
  const place = (line: string) => Number(/^(?:\| +)?\{(\d+)\}/.exec(line)?.[1] ?? 0);
  const members = lines.filter(isMember).sort((a, b) => place(a) - place(b));
  // Endpoints are asked all at once, and stand as they answer.
  const isHealth = (line: string) => / is healthy: /.test(line);
  const healthy = lines.filter(isHealth).sort();
  return lines.map((line) => {
    if (isHealth(line)) return healthy.shift() as string;
    return isMember(line) ? (members.shift() as string) : line.replace(/^(ETCD_INITIAL_CLUSTER=")(.*)"/, sortedList);
  });
}

function sortedList(_: string, head: string, list: string): string {
  return `${head}${list.split(',').sort().join(',')}"`;
}
