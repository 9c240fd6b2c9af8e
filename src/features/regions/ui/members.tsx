/** A table of regions and nodes, which shows each replica's role and progress. Choosing a region here chooses it for the whole page. */
import { memo } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import type { Member, Region } from '../view/index.ts';
import { Mark } from './mark.tsx';
import styles from './regions.module.css';

/** With up to this many nodes, a cell has room for the replica's mark beside its text. */
const ROOMY = 3;

export function Members({ regions }: { readonly regions: readonly Region[] }) {
  const { regions: words } = useWords(REGIONS_WORDS);
  const shown = useSessionState((state) => state.region);
  const { hibernate } = useSetup();
  const nodes = regions[0]?.members.map((_, at) => at + 1) ?? [];
  return (
    <>
      <div className={styles.scroller}>
        <table className={styles.members} data-many={nodes.length > ROOMY}>
          <caption>{words.table}</caption>
          <thead>
            <tr>
              <th scope="col">{words.column}</th>
              {nodes.map((node) => (
                <th key={node} scope="col">
                  {words.node(node)}
                  <small>{words.leads(regions.filter(({ leader }) => leader === node).length)}</small>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {regions.map((each) => (
              <Row key={each.region} of={each} isShown={each.region === shown} />
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles.hint}>
        {words.legend}
        {regions[0]?.epoch !== undefined && ` ${words.epochMeans}`}
        {hibernate && ` ${words.sleepMeans}`}
      </p>
    </>
  );
}

interface RowProps {
  readonly of: Region;
  readonly isShown: boolean;
}

const Row = memo(function Row({ of: { region, from, to, epoch, members }, isShown }: RowProps) {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  return (
    <tr data-shown={isShown}>
      <th scope="row">
        <button type="button" title={words.keys(from, to)} aria-pressed={isShown} onClick={() => session.chooseRegion(region)}>
          {words.short(region)}
          <small>
            {words.range(from, to)}
            {epoch !== undefined && <span className={styles.epoch}>{words.epoch(epoch.members, epoch.keys)}</span>}
          </small>
        </button>
      </th>
      {members.map((member, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the place is the node.
        <td key={at}>
          {member === undefined || member.standing === 'gone' ? (
            <span
              className={styles.absent}
              role="img"
              aria-label={member === undefined ? words.absent(region, at + 1) : words.gone(region, at + 1)}
            >
              {member === undefined ? '·' : '†'}
            </span>
          ) : (
            <Cell region={region} member={member} newest={epoch} isShown={isShown} />
          )}
        </td>
      ))}
    </tr>
  );
});

interface CellProps {
  readonly region: number;
  readonly member: Member;
  readonly newest: Region['epoch'];
  readonly isShown: boolean;
}

/** Shows one replica. The table has many cells, so only those of the chosen region are tab stops. */
function Cell({ region, member: { node, role, term, applied, epoch, standing, isAsleep }, newest, isShown }: CellProps) {
  const session = useSession();
  const text = useWords(REGIONS_WORDS);
  const { regions: words, screen } = text;
  const isSelected = useSessionState(({ selection }) => isShown && selection?.type === 'node' && selection.node === node);
  return (
    <button
      type="button"
      tabIndex={isShown ? 0 : -1}
      aria-label={`${words.member(region, node, screen.role[role], term, applied)}${isAsleep ? words.sleeps : ''}`}
      aria-pressed={isSelected}
      onClick={() => {
        session.chooseRegion(region);
        session.select({ type: 'node', node });
      }}
    >
      <Mark of={role} term={term} />
      <span>{standing === 'empty' ? words.empty : words.state(term, applied)}</span>
      {isAsleep && (
        <abbr className={styles.behind} title={words.asleep(region, node)}>
          z
        </abbr>
      )}
      {epoch !== undefined && newest !== undefined && isBehind(epoch, newest) && (
        <abbr className={styles.oldEpoch} title={words.behind(region, node, epoch.members, epoch.keys)}>
          ({epoch.members}, {epoch.keys})
        </abbr>
      )}
    </button>
  );
}

function isBehind(epoch: NonNullable<Region['epoch']>, { members, keys }: NonNullable<Region['epoch']>): boolean {
  return epoch.members < members || epoch.keys < keys;
}
