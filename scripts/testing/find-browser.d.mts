export function findBrowser(): string | undefined;
export function launchOptions(): { args: string[]; executablePath?: string };
export function windowlessOptions(): { args: string[]; executablePath?: string };
export function shortLived<Options extends { args: string[] }>(options: Options): Options;
export function ensureBrowser(): string;
export function onPath(names: readonly string[]): string | undefined;
