/** How Node runs unit tests and campaigns. Frames would outlive a smaller young generation. */
export const NODE_FLAGS: readonly string[] = ['--max-semi-space-size=64'];
