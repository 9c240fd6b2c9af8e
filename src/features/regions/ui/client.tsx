/** The client of the Regions view: its latest request, the region errors before it, and an arrow to the replica that it asked. */
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useText } from '#ui/session-context.tsx';
import type { MarkOf } from '#view/step';
import { REGIONS_WORDS } from '../text/index.ts';
import { type GridLayout, refusalsBefore } from '../view/index.ts';
import styles from './regions-view.module.css';

export type Request = MarkOf<'request'> & { readonly call: object };

/** Pixels from the outer edge of the figure to the arrow. */
const ARROW_OFFSET = 70;
const ERRORS = { 'not-leader': 'NotLeader', 'epoch-not-match': 'EpochNotMatch', 'region-not-found': 'RegionNotFound' } as const;

interface ClientProps {
  readonly frame: Frame;
  readonly request: Request | undefined;
  /** The position of the arrow. The words extend to the side that has more room. */
  readonly x: number;
  readonly width: number;
}

export function Client({ frame, request, x, width }: ClientProps) {
  const session = useSession();
  const text = useText();
  const { overview: words } = useWords(REGIONS_WORDS);
  if (request === undefined) return <p className={styles.client} />;
  const { result, region = 1 } = request.call;
  const earlier = refusalsBefore((number) => session.frame(number), request.call);
  const cause =
    result && 'refused' in result
      ? { region, refusal: result }
      : (earlier.findLast(({ refusal }) => refusal.reason !== 'not-leader') ?? earlier.at(-1));
  const others =
    frame.regions?.flatMap(({ calls }) => calls.filter(({ status, askedIn }) => status === 'pending' && askedIn !== request.call.askedIn))
      .length ?? 0;
  const isMirrored = x > width / 2;
  return (
    <p className={styles.client} data-mirrored={isMirrored} data-state={request.state}>
      <i style={{ flexBasis: Math.max(0, (isMirrored ? width - x : x) - ARROW_OFFSET) }} />
      <svg viewBox="-10 -10 20 20" role="img" aria-label={words.client}>
        <circle cy={-5.4} r={4.6} />
        <path d="M-9 10a9 9 0 0 1 18 0Z" />
      </svg>
      <b>
        {request
          .wordings(text)
          .at(cause === undefined ? 0 : -1)
          ?.join(' ')}
      </b>
      {cause !== undefined && (
        <span>
          {width < 500
            ? words.after(ERRORS[cause.refusal.reason])
            : words.attempt(earlier.length + 1, cause.region, ERRORS[cause.refusal.reason])}
        </span>
      )}
      {cause === undefined && others > 0 && <span>{words.moreRequests(others)}</span>}
    </p>
  );
}

interface ArrowProps {
  readonly request: Request;
  readonly row: number;
  readonly column: number;
  readonly layout: GridLayout;
}

export function ClientArrow({ request: { state, call }, row, column, layout }: ArrowProps) {
  const x = layout.label + column * layout.column;
  const [end, y] = [x + layout.gap, layout.header + (row + 0.5) * layout.row];
  return (
    <svg className={styles.clientArrow} data-state={state} width={end + 2} height={y + 8} aria-hidden="true">
      <path d={`M${x} 2V${y}H${end - 1}`} fill="none" />
      <path d={call.result === undefined ? `M${end + 1} ${y}l-9-6v12Z` : `M${x} 0l-6 10h12Z`} stroke="none" />
    </svg>
  );
}
