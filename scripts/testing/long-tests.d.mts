export const LONG_UNIT_FILES: readonly string[];
