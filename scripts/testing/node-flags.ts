/** How Node runs unit tests and campaigns. */

/** Frames outlive a small young generation. */
const HEAP = ['--max-semi-space-size=64'];

/** Node 20 has no compiler between its quickest and its best, and spent a fifth of a test run in the best: it begins later, and inlines less. */
const COMPILER = ['--interrupt-budget=600000', '--max-inlined-bytecode-size-cumulative=200'];

export const NODE_FLAGS = process.versions.node.startsWith('20.') ? [...HEAP, ...COMPILER] : HEAP;
