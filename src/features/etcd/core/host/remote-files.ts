/** The transport of `scp`: reads and writes the files of another machine over the simulated network. */
import { latin1Bytes, latin1Text } from '#common';
import type { PeerMessage } from '#node';
import { type Message, message, type NodeId } from '#raft';
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';
import { type Task, waitFor } from '../server/task.ts';
import { FileError, type Files } from './files.ts';

/** With `content`, a write. `name` is the file's name if `path` is a directory. */
type Request = { readonly path: string; readonly name?: string; readonly content?: Bytes };
type Response = { readonly content: Bytes } | { readonly error: string };
type Packet = { readonly id: number; readonly request?: Request; readonly response?: Response };

/** Milliseconds. */
const TIMEOUT = 10_000;

export class RemoteFiles {
  private readonly node: NodeId;
  private readonly files: Files;
  private readonly now: () => number;
  private readonly send: (message: Message) => void;
  private readonly responses = new Map<number, Response | undefined>();
  private lastId = 0;

  constructor(node: NodeId, files: Files, now: () => number, send: (message: Message) => void) {
    this.node = node;
    this.files = files;
    this.now = now;
    this.send = send;
  }

  *request(to: NodeId, request: Request): Task<Response> {
    if (to === this.node) return this.serve(request);
    const id = ++this.lastId;
    const end = this.now() + TIMEOUT;
    this.responses.set(id, undefined);
    this.post(to, { id, request });
    const response = yield* waitFor(
      () => this.responses.get(id),
      () => this.now() >= end,
    );
    this.responses.delete(id);
    return response ?? { error: 'Connection timed out' };
  }

  /** False if the message is not for the shell. */
  hear({ from, context, isForShell }: PeerMessage): boolean {
    if (isForShell !== true || context === undefined) return false;
    const { id, request, response } = JSON.parse(textOfBytes(latin1Text(context))) as Packet;
    if (request !== undefined) this.post(from, { id, response: this.serve(request) });
    else if (this.responses.has(id)) this.responses.set(id, response);
    return true;
  }

  private serve({ path, name, content }: Request): Response {
    const { files } = this;
    try {
      if (content === undefined) return { content: latin1Text(files.read(path)) };
      files.write(files.kindOf(path) === 'directory' || path.endsWith('/') ? `${path || '.'}/${name}` : path, latin1Bytes(content));
      return { content: '' };
    } catch (error) {
      if (error instanceof FileError) return { error: error.message };
      throw error;
    }
  }

  private post(to: NodeId, packet: Packet): void {
    const context = latin1Bytes(bytesOfText(JSON.stringify(packet)));
    const sent: PeerMessage = { ...message('gRPC', { to, from: this.node, context }), isForShell: true };
    this.send(sent);
  }
}
