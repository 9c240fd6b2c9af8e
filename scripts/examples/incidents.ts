/** Packs the logs of a recorded incident, and draws its timeline for its card. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { recordingFolder } from '#recordings';
import { Analysis } from '../../src/features/server-logs/core/analysis.ts';
import { type Bar, timelineDrawing } from '../../src/features/server-logs/view/timeline.ts';

const [WIDTH, TOP, HEIGHT, BAR] = [280, 16, 64, 6];

/** The same logs always give the same bytes. */
export function incidentArchive(name: string): Uint8Array<ArrayBuffer> {
  const folder = join(recordingFolder('incidents'), name);
  const logs = readdirSync(folder).filter((file) => file.endsWith('.log'));
  const files = Object.fromEntries(logs.sort().map((file) => [file, readFileSync(join(folder, file))]));
  return new Uint8Array(zipSync(files, { level: 9, mtime: new Date(2000, 0) }));
}

interface CardTimeline {
  /** An SVG path for each role, and one for the time without a leader. */
  readonly paths: Readonly<Record<string, string>>;
  /** The middle of the first such time. */
  readonly outage: number;
}

export async function cardTimeline(name: string): Promise<CardTimeline> {
  const sources = [{ path: 'example.zip', blob: new Blob([incidentArchive(name)]) }];
  const report = await new Analysis().read(sources, '', Date.now() * 1_000, () => undefined);
  if ('code' in report) throw new Error(`The incident ${name} gives no report: ${report.code}.`);
  const { lanes, leading } = timelineDrawing(report, WIDTH);
  const outages = leading.filter(({ is }) => is === 'none');
  const [outage] = outages;
  if (outage === undefined) throw new Error(`The incident ${name} always has a leader.`);
  const laneTop = (lane: number): number => Math.round(TOP + ((lane + 0.5) * HEIGHT) / lanes.length - BAR / 2);
  const pathOf = (role: Bar['is']): string =>
    lanes.flatMap(({ bars }, lane) => bars.filter(({ is }) => is === role).map((bar) => rectangle(bar, laneTop(lane), BAR))).join('');
  return {
    paths: {
      none: outages.map((bar) => rectangle(bar, TOP, HEIGHT)).join(''),
      follower: pathOf('follower'),
      candidate: pathOf('candidate'),
      leader: pathOf('leader'),
    },
    outage: Math.round(outage.x + outage.width / 2),
  };
}

function rectangle({ x, width }: Bar, top: number, height: number): string {
  return `M${Math.round(x)} ${top}H${Math.round(x + width)}v${height}H${Math.round(x)}z`;
}
