/** A command line for the HTTP API of raftexample, etcd's sample application. */
import type { ScreenFeature } from '#ui/feature.ts';

export const RAFTEXAMPLE = { id: 'raftexample' } as const satisfies ScreenFeature;
