/** Prepares the data directory for the next etcd process of a machine, and remembers its settings. */
import type { Listener, NodeConfig } from '#node';
import type { Disk } from '#wal';
import { assumedMembership, membershipOf, StartError } from './bootstrap.ts';
import { type DataInfo, forcedDirectory, INFO_FILE } from './data-directory.ts';
import { FileError, type Files, readJson, writeJson } from './files.ts';
import { defaultSettings, type Settings } from './settings.ts';

const SETTINGS_FILE = 'host/settings';
/** Where --force-new-cluster builds the data directory that replaces the old one. */
const TEMPORARY = '.force-new-cluster';

export class Launcher {
  private readonly config: NodeConfig;
  private readonly disk: Disk;
  private readonly files: Files;

  constructor(config: NodeConfig, disk: Disk, files: Files) {
    this.config = config;
    this.disk = disk;
    this.files = files;
  }

  /** The settings of the last start. A restart without a command line uses them again. */
  get settings(): Settings {
    return readJson<Settings>(this.disk, SETTINGS_FILE) ?? defaultSettings(this.config.id);
  }

  infoOf(directory: string): DataInfo | undefined {
    return readJson<DataInfo>(this.disk, this.files.storedPath(directory, INFO_FILE));
  }

  /** Returns what the member would be. It changes nothing, and throws a `StartError` if the member cannot start. */
  plan(settings: Settings, listeners: readonly Listener[], unique: string): DataInfo {
    const { config, files } = this;
    const { dataDir } = settings;
    if (files.kindOf(dataDir) === 'file') throw new StartError(`cannot access data directory: ${dataDir} is not a directory`);
    const known = this.infoOf(dataDir);
    if (known !== undefined) return known;
    // The first directory of a machine keeps its ID when a disk from outside replaces it.
    const isFirst = settings.bootstrap === undefined && this.disk.read(SETTINGS_FILE) === undefined;
    const membership = files.hasLog(dataDir) ? assumedMembership(config, listeners) : membershipOf(config, settings, listeners);
    return { ...membership, directory: isFirst ? `${config.id}` : unique };
  }

  /** Mounts the data directory, after creating or rewriting it if necessary. */
  launch(settings: Settings, planned: DataInfo, unique: string): DataInfo {
    const { disk, files } = this;
    const { dataDir } = settings;
    files.mount(dataDir);
    if (settings.forceNewCluster && files.hasLog(dataDir)) this.forceNewCluster(settings, planned, unique);
    const info = this.infoOf(dataDir) ?? planned;
    writeJson(disk, INFO_FILE, { ...info, recovered: undefined });
    writeJson(disk, SETTINGS_FILE, { ...settings, forceNewCluster: false });
    return info;
  }

  private forceNewCluster(settings: Settings, old: DataInfo, unique: string): void {
    const { files } = this;
    const forced = forcedDirectory(this.config, this.disk, old, settings, unique);
    this.disk.sync();
    try {
      files.createDataDirectory(TEMPORARY, forced);
    } catch (error) {
      throw error instanceof FileError ? new StartError(`cannot rewrite the data directory: ${error.message}`) : error;
    }
    files.remove(`${settings.dataDir}/member`);
    files.rename(`${TEMPORARY}/member`, `${settings.dataDir}/member`);
    files.mount(settings.dataDir);
  }
}
