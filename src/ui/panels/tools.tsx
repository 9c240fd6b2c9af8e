/** The components of the tools that open in place of the inspector. Each is fetched when it is first opened. */
import type { ComponentType, ReactNode } from 'react';
import { followsRaft } from '#sim';
import { EtcdOnly } from '../controls/etcd-only.tsx';
import { lazy } from '../controls/loading/lazy.ts';
import { features } from '../installed-features.ts';
import { useSetup } from '../session-context.tsx';
import { useComparison } from '../state/comparison/comparison.ts';
import type { PageTool, ToolName } from '../tabs.ts';

const RulebookPanel = lazy(async () => (await import('./rulebook/rulebook-panel.tsx')).RulebookPanel);
const ChangeSwitches = lazy(async () => (await import('./side-panels.ts')).ChangeSwitches);
const PaperRules = lazy(async () => (await features().fetchScreen('own-raft')).Rules ?? Rulebook);

function Rulebook(): ReactNode {
  return (
    <EtcdOnly isPanel>
      <RulebookPanel />
    </EtcdOnly>
  );
}

/** The rules of Figure 2 are listed only while the nodes follow them. */
function Rules(): ReactNode {
  const setup = useSetup();
  if (setup.algorithm !== 'paper' || setup.code !== undefined) return <Rulebook />;
  return (
    <>
      <ChangeSwitches />
      {followsRaft(setup) && <PaperRules />}
    </>
  );
}

const ClientPanel = lazy(async () => (await import('./side-panels.ts')).ClientPanel);

function Client(): ReactNode {
  return <ClientPanel>{features().list.map(({ id, isInClient }) => isInClient && <Tool key={id} name={id} />)}</ClientPanel>;
}

const ScenesPanel = lazy(async () => (await import('./side-panels.ts')).ScenesPanel);
const ComparedSummaries = lazy(async () => (await import('../compare/compared-screen.ts')).ComparedSummaries);

function Outcome(): ReactNode {
  const open = useComparison();
  return open === undefined ? <ScenesPanel /> : <ComparedSummaries open={open} />;
}

const PAGE_TOOLS: Readonly<Record<PageTool, ComponentType>> = {
  client: Client,
  outcome: Outcome,
  why: lazy(async () => (await import('./why/why-panel.tsx')).WhyPanel),
  rules: Rules,
  groups: lazy(async () => (await import('./side-panels.ts')).GroupsPanel),
  time: lazy(async () => (await import('./side-panels.ts')).TimePanel),
  text: lazy(async () => (await import('./side-panels.ts')).TextPanel),
};

const TOOLS: Readonly<Record<string, ComponentType>> = {
  ...PAGE_TOOLS,
  ...Object.fromEntries(features().list.map(({ id }) => [id, lazy(async () => (await features().fetchScreen(id)).Panel ?? (() => null))])),
};

export function Tool({ name }: { readonly name: ToolName }): ReactNode {
  const Body = TOOLS[name];
  return Body !== undefined && <Body />;
}
