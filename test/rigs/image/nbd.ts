/**
 * Serves a block device to qemu on a Unix socket, with only the parts of NBD that qemu needs.
 *
 * @source github.com/NetworkBlockDevice/nbd, doc/proto.md: fixed newstyle negotiation, simple replies
 */
import { createServer, type Server, type Socket } from "node:net";

/** The storage behind the server. */
export type BlockDevice = {
  readonly sizeBytes: number;
  read(offset: number, length: number): Buffer;
  write(offset: number, bytes: Buffer): void;
  flush(): void;
};

const GREETING = Buffer.concat([Buffer.from("NBDMAGICIHAVEOPT"), Buffer.from([0, 0b11])]);
const CLIENT_FLAGS_BYTES = 4;
const OPTION_HEAD_BYTES = 16;
const OPTION = { abort: 2, go: 7 } as const;
const OPTION_REPLY_MAGIC = 0x3e889045565a9n;
const REPLY = { done: 1, info: 3, unsupported: 0x80000001 } as const;
/** The export has flags, and supports flush and forced unit access (FUA). */
const EXPORT_FLAGS = 0b1101;
const REQUEST_HEAD_BYTES = 28;
const REQUEST_MAGIC = 0x25609513;
const SIMPLE_REPLY_MAGIC = 0x67446698;
const COMMAND = { read: 0, write: 1, disconnect: 2, flush: 3 } as const;
const FLAG_THROUGH = 1;
const ERROR_INVALID = 22;

/** Parses the bytes received so far, and reports how many it has consumed. */
type Step = (bytes: Buffer) => { readonly used: number; readonly answer?: Buffer; readonly next?: Step };

/** Serves a device on a socket path that does not exist yet, and returns the listening server. */
export async function serveBlocks(socket: string, device: BlockDevice): Promise<Server> {
  const server = createServer((client) => converse(client, device));
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  return server;
}

function converse(client: Socket, device: BlockDevice): void {
  let step: Step = (bytes) =>
    bytes.length < CLIENT_FLAGS_BYTES ? { used: 0 } : { used: CLIENT_FLAGS_BYTES, next: negotiation(device) };
  let waiting: Buffer = Buffer.alloc(0);
  client.on("error", () => {});
  client.on("data", (bytes: Buffer) => {
    waiting = waiting.length === 0 ? bytes : Buffer.concat([waiting, bytes]);
    for (;;) {
      const { used, answer, next } = step(waiting);
      if (used === 0) return;
      waiting = waiting.subarray(used);
      if (answer !== undefined) client.write(answer);
      if (next !== undefined) step = next;
    }
  });
  client.write(GREETING);
}

function negotiation(device: BlockDevice): Step {
  return (bytes) => {
    if (bytes.length < OPTION_HEAD_BYTES) return { used: 0 };
    const option = bytes.readUInt32BE(8);
    const length = bytes.readUInt32BE(12);
    const used = OPTION_HEAD_BYTES + length;
    if (bytes.length < used) return { used: 0 };
    if (option === OPTION.abort) return { used, answer: optionReply(option, REPLY.done) };
    if (option !== OPTION.go) return { used, answer: optionReply(option, REPLY.unsupported) };
    // NBD_INFO_EXPORT is type 0.
    const told = Buffer.alloc(12);
    told.writeBigUInt64BE(BigInt(device.sizeBytes), 2);
    told.writeUInt16BE(EXPORT_FLAGS, 10);
    const answer = Buffer.concat([optionReply(option, REPLY.info, told), optionReply(option, REPLY.done)]);
    return { used, answer, next: transmission(device) };
  };
}

function optionReply(option: number, type: number, content: Buffer = Buffer.alloc(0)): Buffer {
  const head = Buffer.alloc(20);
  head.writeBigUInt64BE(OPTION_REPLY_MAGIC, 0);
  head.writeUInt32BE(option, 8);
  head.writeUInt32BE(type, 12);
  head.writeUInt32BE(content.length, 16);
  return Buffer.concat([head, content]);
}

function transmission(device: BlockDevice): Step {
  return (bytes) => {
    if (bytes.length < REQUEST_HEAD_BYTES) return { used: 0 };
    if (bytes.readUInt32BE(0) !== REQUEST_MAGIC) throw new Error("qemu does not speak NBD");
    const command = bytes.readUInt16BE(6);
    const length = bytes.readUInt32BE(24);
    const used = REQUEST_HEAD_BYTES + (command === COMMAND.write ? length : 0);
    if (bytes.length < used) return { used: 0 };
    if (command === COMMAND.disconnect) return { used };
    const flags = bytes.readUInt16BE(4);
    const offset = Number(bytes.readBigUInt64BE(16));
    const content = bytes.subarray(REQUEST_HEAD_BYTES, used);
    return { used, answer: served(device, { command, flags, offset, length, content }, bytes) };
  };
}

type Request = {
  readonly command: number;
  readonly flags: number;
  readonly offset: number;
  readonly length: number;
  readonly content: Buffer;
};

function served(device: BlockDevice, request: Request, head: Buffer): Buffer {
  const { command, flags, offset, length, content } = request;
  const reply = Buffer.alloc(16);
  reply.writeUInt32BE(SIMPLE_REPLY_MAGIC, 0);
  head.copy(reply, 8, 8, 16);
  if (command === COMMAND.read) return Buffer.concat([reply, device.read(offset, length)]);
  if (command === COMMAND.write) device.write(offset, content);
  else if (command !== COMMAND.flush) reply.writeUInt32BE(ERROR_INVALID, 4);
  if (command === COMMAND.flush || (flags & FLAG_THROUGH) !== 0) device.flush();
  return reply;
}
