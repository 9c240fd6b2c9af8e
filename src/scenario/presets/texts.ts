/** The files beside this one, by path. (Where nothing bundles, e2e/support/scenario-text.mjs reads them.) */
export const TEXTS: Readonly<Record<string, string>> = import.meta.glob('./*.raft', { query: '?raw', import: 'default', eager: true });
