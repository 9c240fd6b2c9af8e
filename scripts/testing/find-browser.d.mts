export function findBrowser(): string | undefined;
export function launchOptions(): { args: string[]; executablePath?: string };
export function windowlessOptions(): { args: string[]; executablePath?: string };
export function shortLived<Options extends { args: string[] }>(options: Options): Options;
export function ensureBrowser(options?: {
  mayInstall?: boolean;
  find?: () => string | undefined;
  say?: (text: string) => void;
  ask?: (question: string) => string | undefined;
  install?: () => void;
}): string;
export function onPath(names: readonly string[]): string | undefined;
export function usualPaths(platform?: string, env?: NodeJS.ProcessEnv): string[];
export function tryBrowser(): Promise<void>;
