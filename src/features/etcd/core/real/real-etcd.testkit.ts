/** Real etcd members that end with their test. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { env } from 'node:process';
import { onTestFinished } from 'vitest';
import { EtcdProcess, freePorts, isEtcdInstalled, type Output } from './etcd-process.testkit.ts';

export { eventually, type Output } from './etcd-process.testkit.ts';

const isInstalled = isEtcdInstalled();
/** Under CI the tests run in any case, and fail if etcd is missing. */
export const skipsRealEtcd = !isInstalled && !env.CI;
if (skipsRealEtcd) console.warn('skipped: etcd and etcdctl are not installed on this machine');

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-etcd-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

export class RealMember extends EtcdProcess {
  static async create(name: string, peerScheme: 'http' | 'https' = 'http'): Promise<RealMember> {
    if (!isInstalled) throw new Error('etcd and etcdctl must be installed under CI');
    const member = new RealMember({ name, ports: await freePorts(), folder: temporaryFolder(), peerScheme });
    // These hooks run in reverse order, so the member stops before its folder is removed.
    onTestFinished(() => member.stop());
    return member;
  }

  /** Starts the process, and waits until it serves clients. */
  start(flags: readonly string[] = [], cluster: readonly RealMember[] = [this], isLearner = false): Promise<void> {
    this.launch(flags, cluster);
    return this.serving(isLearner);
  }

  /** Uses long timeouts, because other tests keep the machine busy. */
  override etcdctl(args: readonly string[], input = ''): Promise<Output> {
    return super.etcdctl(['--dial-timeout=30s', '--command-timeout=60s', ...args], input);
  }
}
