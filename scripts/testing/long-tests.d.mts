export function longUnitFiles(listed?: readonly string[]): string[];
export function longTestPatterns(listed?: readonly string[]): RegExp[];
