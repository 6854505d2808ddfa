/** `edso support`: lets ssh reach a gateway behind a closed router, while its household has opened support. */
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { addGateway, connectToGateway, gatewaySecret } from "../../app/support/tunnel.ts";
import { isNodeAddress, NODE_FORM } from "../../config/settings/multiaddress.ts";
import type { TunnelNodes } from "../../ports/supportTunnel.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { collect } from "../shared/options/values.ts";
import { untilInterrupted } from "../shared/terminal/terminal.ts";

type Flags = { readonly folder?: string; readonly dht?: readonly string[] };
type ServeFlags = Flags & Readonly<Record<"key" | "installerKey" | "sshSocket", string>>;

const FOLDER = ["--folder <dir>", "the installer's folder (default: ~/edso-installer)"] as const;
const DHT = ["--dht <node>", "public, or a bootstrap node of your own; repeat for each", collect] as const;

export function supportCommand(dependencies: BaseDependencies): Command {
  const { terminal } = dependencies;
  const command = new Command();

  command
    .command("config")
    .description("print the entry for ~/.ssh/config with which ssh reaches NAME.edso")
    .option(...FOLDER)
    .option(...DHT)
    .action((flags: Flags) => terminal.out(sshConfig(flags)));

  command
    .command("add")
    .description("name a gateway by the support ID that its household has sent you")
    .argument("<name>", "the gateway's name, such as oak-1")
    .argument("<id>", "the support ID from My data")
    .option(...FOLDER)
    .action(async (host: string, id: string, flags: Flags) => {
      const { name, replaced } = await addGateway(folderOf(flags), host, id);
      for (const former of replaced) terminal.out(`This replaces the support ID ${former}.\n`);
      terminal.out(`Connect with: ssh USER@${name}.edso\n`);
    });

  command
    .command("connect")
    .description("connect standard input and output to a gateway's sshd, as ssh's ProxyCommand")
    .argument("<name>", "the gateway's name, with or without .edso")
    .option(...FOLDER)
    .option(...DHT)
    .action((host: string, flags: Flags) => connect(host, flags, dependencies));

  command
    .command("serve")
    .description("wait for the installer on a gateway; edso-tunnel.service runs this")
    .requiredOption("--key <file>", "the gateway's private support key")
    .requiredOption("--installer-key <file>", "the installer's public support key")
    .requiredOption("--ssh-socket <path>", "the Unix socket of sshd")
    .option(...DHT)
    .action((flags: ServeFlags) => serve(flags, dependencies));
  return command;
}

async function connect(host: string, flags: Flags, dependencies: BaseDependencies): Promise<void> {
  const tunnel = await dependencies.openTunnel(nodesOf(flags));
  await connectToGateway(folderOf(flags), host, (secrets) =>
    untilInterrupted(dependencies.terminal, (stopping) => tunnel.connect(secrets, stopping)),
  );
}

async function serve(flags: ServeFlags, dependencies: BaseDependencies): Promise<void> {
  const secret = await gatewaySecret(flags.key, flags.installerKey);
  const tunnel = await dependencies.openTunnel(nodesOf(flags));
  await untilInterrupted(dependencies.terminal, (stopping) =>
    tunnel.serve(secret, flags.sshSocket, stopping),
  );
}

/** The entry starts this program without npm, whose banner on standard output would reach ssh. */
function sshConfig(flags: Flags): string {
  const nodes = nodesOf(flags);
  const program = [process.execPath, ...process.execArgv, process.argv[1] ?? ""].map(quoted).join(" ");
  const dht = (typeof nodes === "string" ? ["public"] : nodes).map((node) => `--dht ${node}`).join(" ");
  return `Host *.edso
  ProxyCommand ${program} support connect %h --folder ${quoted(folderOf(flags))} ${dht}
  ServerAliveInterval 15
`;
}

/** ssh expands `%`, and then passes the command to a shell, except on Windows. @source ssh_config(5), "TOKENS" */
function quoted(word: string): string {
  const text = word.replaceAll("%", "%%");
  return process.platform === "win32" ? `"${text}"` : `'${text.replaceAll("'", "'\\''")}'`;
}

function folderOf({ folder }: Flags): string {
  return resolve(folder ?? join(homedir(), "edso-installer"));
}

function nodesOf({ dht }: Flags): TunnelNodes {
  if (dht === undefined) return "default";
  if (dht.join() === "public") return "public";

  const wrong = dht.find((node) => !isNodeAddress(node));
  if (wrong === undefined) return dht;
  throw usageError(`invalid --dht ${JSON.stringify(wrong)}`, `give only the word public, or ${NODE_FORM}`);
}
