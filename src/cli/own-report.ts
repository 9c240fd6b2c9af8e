/** The report of `flotilla own`, as text and as JSON. */
import type { CheckFailure, CheckOptions, CheckProgress, CheckReport, StageResult } from '#features/own-raft/core/check/check.ts';
import type { Stage } from '#features/own-raft/core/check/stages.ts';
import { OWN_EN } from '#features/own-raft/text/en.ts';
import { type CallSummary, summarizeCall } from '#features/own-raft/view/call-summary.ts';
import { resultsText } from '#features/own-raft/view/results.ts';
import { isStall, type Verdict, verdictText } from '#features/own-raft/view/verdict-text.ts';
import { fetchProgram } from '#programs';
import { encodeLink, loadRunOptions, runScenario } from '#scenario';
import type { Frame } from '#sim';
import { EN } from '#view/text';

/** Where `flotilla serve` shows the page by default. */
const LOCAL_PAGE = 'http://127.0.0.1:8090/';
/** The most effects, and the most prints, that are listed for the failing call. */
const MOST_LISTED = 20;

/** One finding in the JSON output. */
interface FailureReport {
  readonly stage: number;
  readonly rule: string;
  readonly title: string;
  readonly message: string;
  readonly source: string | undefined;
  readonly values: string | undefined;
  readonly node: number;
  /** The size of the cluster. */
  readonly nodes: number;
  readonly step: number;
  readonly steps: number;
  readonly call: CallSummary | undefined;
  readonly protectsSafety: true | undefined;
  readonly cause: Verdict['cause'];
  readonly wait: Verdict['wait'];
  readonly link: string;
  readonly trace: readonly string[] | undefined;
}

export interface DescribedReport extends Pick<CheckReport, 'stages' | 'unchecked' | 'idleRate'> {
  readonly results: readonly string[];
  readonly failure: FailureReport | undefined;
  readonly faults: readonly FailureReport[];
  readonly departures: readonly FailureReport[];
  /** For each fault, the departures from other rules in its run. */
  readonly alsoDeparted: ReadonlyMap<FailureReport, readonly FailureReport[]>;
}

export async function describeReport(found: CheckReport, hasTrace: boolean): Promise<DescribedReport> {
  const { stages, unchecked, idleRate } = found;
  const all = [...found.faults, ...found.departures];
  const described = await Promise.all(all.map((failure) => describe(failure, hasTrace)));
  const [faults, departures] = [described.slice(0, found.faults.length), described.slice(found.faults.length)];
  const alsoDeparted = await Promise.all(
    found.faults.map((fault) => Promise.all((fault.alsoDeparted ?? []).map((verdict) => describe({ ...fault, verdict }, false)))),
  );
  return {
    alsoDeparted: new Map(faults.map((fault, at) => [fault, alsoDeparted[at] ?? []])),
    stages,
    unchecked,
    idleRate,
    results: resultsText(OWN_EN, found),
    faults,
    departures,
    failure: found.failure && described[all.indexOf(found.failure)],
  };
}

async function describe({ verdict, scenario, retry: { steps } }: CheckFailure, hasTrace: boolean): Promise<FailureReport> {
  const { stage, rule, node, frame: step, isBreach: protectsSafety, cause, wait } = verdict;
  const { frames, last } = runScenario(scenario, hasTrace ? steps : step, await loadRunOptions(scenario, fetchProgram));
  const frame = frames[step] ?? last;
  const { title, rule: message, source, values } = verdictText({ ...EN, own: OWN_EN }, verdict, frame);
  const call = isStall(verdict) ? undefined : frame.handled?.at(-1);
  const link = await encodeLink({ scenario, step: Math.max(0, step - 1) }, () => undefined);
  const trace = hasTrace ? frames.flatMap(traceLines) : undefined;
  return {
    stage,
    rule,
    title,
    message,
    source,
    values,
    node,
    nodes: frame.nodes.length,
    step,
    steps,
    call: call && summarizeCall(call),
    protectsSafety,
    cause,
    wait,
    link,
    trace,
  };
}

function traceLines({ number, time, event, handled = [] }: Frame): readonly string[] {
  if (event.type === 'origin') return [];
  const head = `Step ${number}, ${Math.floor(time / 1_000)} ms`;
  const command = event.type === 'command' ? [`${head}: ${JSON.stringify(event.command)}`] : [];
  const calls = handled.map(summarizeCall).flatMap((call) => {
    const [signature, ...details] = callLines(call, Number.POSITIVE_INFINITY, ({ before, after }) => before !== after);
    return [`${head}, node ${event.node}: ${signature}`, ...details];
  });
  return command.length + calls.length === 0 ? [`${head}: no handler runs`] : [...command, ...calls];
}

function callLines(call: CallSummary, most: number, isShown: (row: CallSummary['state'][number]) => boolean): readonly string[] {
  const hasFailed = call.state.some(({ after }) => after === undefined);
  const rows = call.state
    .filter(isShown)
    .map(({ field, before, after = before }) => `${field}: ${before || 'none'}${after === before ? '' : ` → ${after}`}`);
  return [
    `${call.handler}(${call.arguments.join(', ')})`,
    ...(call.result === undefined ? [] : [`  returned  ${call.result}`]),
    ...call.effects.slice(0, most).map((effect) => `  called    ${effect}`),
    ...call.printed.slice(0, most).map((text) => `  printed   ${text.replaceAll('\n', '\n            ')}`),
    ...(rows.length === 0 ? [] : [`  ${hasFailed ? 'state before the call ' : 'state    '} ${rows.join(', ')}`]),
  ];
}

export function stageName(stage: Stage): string {
  return OWN_EN.stage(stage, OWN_EN.stages[stage]);
}

export function stageLine({ stage, passed, runs, isSafeAndLive, departures }: StageResult): string {
  const result = !isSafeAndLive ? OWN_EN.failed(runs) : departures.length > 0 ? OWN_EN.departed(departures) : OWN_EN.passed(runs);
  return `${passed ? '✓' : '✗'} ${stageName(stage)}: ${result}`;
}

export function progressLine({ stage, runs, of, steps }: CheckProgress): string {
  return `${stageName(stage)}: ${steps === undefined ? OWN_EN.running(runs, of) : OWN_EN.shrinking(steps)}`;
}

/** A call that breaks a rule of safety is printed at once, because shortening the run can take a while. Departures wait for the report. */
export function foundText({ stage, runs, found }: CheckProgress): string | undefined {
  if (!found?.verdict.isBreach) return undefined;
  const { node, rule, field, expected } = found.verdict;
  return [
    `${stageName(stage)}, run ${runs}. ${OWN_EN.verdict.clusterSize(found.nodes)} ${OWN_EN.found(node, rule)}`,
    ...callLines(summarizeCall(found.call), MOST_LISTED, () => true),
    OWN_EN.verdict.values(field, found.verdict.found, expected),
  ].join('\n  ');
}

/** `serve`: the program that starts the page. */
function findingText({ title, rule, message, source, values, call, steps, link, trace }: FailureReport, serve: string): string {
  return [
    `${title} [${rule}]`,
    source === undefined ? message : `${message} (${source})`,
    ...(values === undefined ? [] : [values]),
    ...(call === undefined ? [] : ['', ...callLines(call, MOST_LISTED, () => true)]),
    ...(trace === undefined ? [] : ['', ...trace]),
    '',
    `To see this run of ${steps} ${steps === 1 ? 'step' : 'steps'}, start \`${serve}\` and open this link. It contains none of your code.`,
    LOCAL_PAGE + link,
  ].join('\n');
}

function departureLine({ rule, call, values }: FailureReport): string {
  return `[${rule}]${call === undefined ? '' : ` in ${call.handler}`}${values === undefined ? '' : `: ${values}`}`;
}

function alsoDepartedText(departure: FailureReport): string {
  const { node, step, call } = departure;
  return [
    `This run also departed from ${departureLine(departure)} (node ${node}, step ${step})`,
    ...(call === undefined ? [] : callLines(call, MOST_LISTED, () => true)),
  ].join('\n');
}

/**
 * The paragraphs for the findings of one stage, or of all: the faults, their likely causes, and the other departures. If departures are
 * allowed and no trace was asked for, one of a failing run gets its call, and any other a single line.
 */
export function findingTexts(report: DescribedReport, options: CheckOptions, serve: string, stage?: Stage): readonly string[] {
  const isOfStage = (finding: FailureReport): boolean => stage === undefined || finding.stage === stage;
  const faults = report.faults.filter(isOfStage);
  const causes = report.departures.filter(({ rule }) => faults.some(({ cause }) => cause?.rule === rule));
  const others = report.departures.filter((finding) => isOfStage(finding) && !causes.includes(finding));
  const isBrief = options.departures === 'warn' && [...faults, ...others].some(({ trace }) => trace === undefined);
  const inFull = (finding: FailureReport): string => findingText(finding, serve);
  if (!isBrief) return [...faults, ...causes, ...others].map(inFull);
  const departuresIn = (fault: FailureReport): readonly FailureReport[] =>
    (report.alsoDeparted.get(fault) ?? []).filter(({ rule }) => rule !== fault.cause?.rule);
  const shown = faults.flatMap(departuresIn).map(({ rule }) => rule);
  // Any departure may be the bug behind a failure.
  const label = report.faults.length === 0 ? 'Allowed departure' : 'Departure';
  const lines = others.filter(({ rule }) => !shown.includes(rule)).map((each) => `${label} ${departureLine(each)}`);
  return [
    ...faults.flatMap((fault) => [inFull(fault), ...departuresIn(fault).map(alsoDepartedText)]),
    ...causes.map(inFull),
    ...(lines.length === 0 ? [] : [lines.join('\n')]),
  ];
}

/** The two results, and then the findings. */
export function reportText(report: DescribedReport, options: CheckOptions, serve: string): string {
  return [report.results.join('\n'), ...findingTexts(report, options, serve)].join('\n\n');
}

export function jsonOf({ stages, failure, faults, departures, unchecked, idleRate }: DescribedReport, { seed, allStages }: CheckOptions) {
  const firstFailed = stages.findIndex(({ passed }) => !passed);
  const listed = allStages || firstFailed < 0 ? stages : stages.slice(0, firstFailed + 1);
  return {
    passed: failure === undefined,
    seed,
    stages: listed.map(({ isSafeAndLive, ...result }) => ({ ...result, name: OWN_EN.stages[result.stage], safeAndLive: isSafeAndLive })),
    failure: failure ?? null,
    safeAndLive: faults.length === 0,
    followsFigure2: faults.length + departures.length === 0,
    faults,
    departures,
    unchecked,
    idleRequestsPerSecond: idleRate ?? null,
  };
}
