/** The actions that have a key. Stored key bindings name them by their ids, so an id never changes. */
import type { Shortcut } from './action.ts';
import { NETWORK_ACTIONS } from './network-actions.ts';
import { NODE_ACTIONS } from './node-actions.ts';
import { PAGE_ACTIONS } from './page-actions.ts';
import { TIME_ACTIONS } from './time-actions.ts';

/** The sections of Help. */
export const SHORTCUT_GROUPS = { time: TIME_ACTIONS, nodes: NODE_ACTIONS, network: NETWORK_ACTIONS, page: PAGE_ACTIONS };

const ALL = { ...TIME_ACTIONS, ...NODE_ACTIONS, ...NETWORK_ACTIONS, ...PAGE_ACTIONS };

export type ActionId = keyof typeof ALL;

export const SHORTCUTS: Readonly<Record<ActionId, Shortcut>> = ALL;

export const ACTION_IDS = Object.keys(ALL) as readonly ActionId[];
