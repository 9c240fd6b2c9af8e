/** Describes the Regions view to the Text view and the live region. */
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useAreLinesShown, useDescribeView } from '#ui/kit/run.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { markTexts } from '#view/step';
import { REGIONS_WORDS } from '../text/index.ts';
import { describeRegion, type Overview, overviewLines, type Packet, packetLines, syncLines } from '../view/index.ts';
import type { Request } from './client.tsx';
import { trafficOf } from './use-traffic.ts';

interface Picture {
  readonly frame: Frame;
  readonly overview: Overview;
  readonly request: Request | undefined;
  readonly packets: readonly Packet[];
  readonly hasSyncs: boolean;
}

/** The live region gets only the region shown, the most notable packet and the disk at the region's latest event. */
export function useDescription({ frame, overview, request, packets, hasSyncs }: Picture): void {
  const session = useSession();
  const text = useWords(REGIONS_WORDS);
  const shown = useSessionState((state) => state.region);
  const summary = overview.regions.find(({ region }) => region === shown);
  const previous = session.frame(Math.max(0, frame.number - 1));
  const syncs = hasSyncs ? syncLines(trafficOf(session), previous, frame, text) : [];
  const sent = packetLines(packets, text);
  const regions = useAreLinesShown() ? overviewLines(overview, text) : [];
  const lines = [...markTexts(request === undefined ? [] : [request], text), ...regions, ...syncs, ...sent];
  const event = frame.regions?.[shown - 1]?.event;
  const disk = event === undefined || event.type === 'origin' ? undefined : syncs[event.node - 1];
  const brief = [summary && describeRegion(summary, text), disk, sent[0]];
  useDescribeView({ lines: lines.filter(Boolean), brief: brief.filter(Boolean).join('; ') });
}
