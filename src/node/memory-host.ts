/** Runs a node in this process, with its disk in memory. */
import { Disk, type DiskImage, type DiskPicture, pictureOf } from '#wal';
import type { AnyNode, Program } from './application.ts';
import { singleGroupNode } from './node.ts';
import type { NodeConfig, NodeInput, NodeOutput } from './protocol.ts';

export class MemoryHost {
  private readonly node: AnyNode;

  constructor(node: AnyNode) {
    this.node = node;
  }

  handle(input: NodeInput): NodeOutput {
    return this.node.handle(input);
  }

  /** Also works for a node whose program is remote. */
  async handleLater(input: NodeInput): Promise<NodeOutput> {
    return this.node.handleLater?.(input) ?? this.node.handle(input);
  }

  close(): void {
    // There is nothing to release but memory.
  }

  /** The node's own disk, which callers must only read. */
  get disk(): Disk {
    return this.node.disk;
  }

  /** Describes everything on the disk, cached and durable, for display. */
  picture(): DiskPicture {
    return pictureOf(this.node.disk);
  }

  /** Returns the durable contents of the disk. */
  durableFiles(): DiskImage {
    return this.node.disk.image();
  }
}

/** Hosts a member of a single Raft group. Unlike `LocalHost`, it does not bring the Multi-Raft code into a bundle. */
export function singleGroupHost(config: NodeConfig, program?: Program): MemoryHost {
  return new MemoryHost(singleGroupNode(config, new Disk(), undefined, program));
}
