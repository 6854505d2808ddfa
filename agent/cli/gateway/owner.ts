/**
 * `edso owner`: manages access to the household's web UI and its API. Changes apply at once to a running web
 * UI.
 */

import { hostname } from "node:os";
import { Command, Option } from "commander";
import type { AuditView } from "../../api/printed/audit.ts";
import { listAudit } from "../../app/access/audit.ts";
import {
  currentCertificate,
  MAX_PEM_BYTES,
  replaceCertificate,
  storedCertificate,
} from "../../app/access/certificates.ts";
import { type Feed, listFeeds } from "../../app/access/listFeeds.ts";
import { useBackupCode } from "../../app/access/ownBackupCode.ts";
import { allowHttp, createKey, createOwnerCode, hasKey, resetOwner } from "../../app/access/ownerAccess.ts";
import { drawBackupCode, storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { configPath, type GatewayFlags } from "../../config/settings/configPath.ts";
import { KEY_NAME, type KeyRight, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { isAgentError } from "../../core/errors.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { deviceOption, ownerAccessOf } from "../shared/options/ownerFilesOption.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { dataDirectoryOf } from "./pageWelcome.ts";

type KeyFlags = GatewayFlags & {
  readonly change?: boolean;
  readonly street?: boolean;
  readonly light?: boolean;
  readonly device?: string;
  readonly allowHttp?: boolean;
};
type CertificateFlags = GatewayFlags & { readonly remove?: boolean; readonly pem?: boolean };
type LogFlags = GatewayFlags & { readonly json?: boolean };

const FEED_TEXTS: Readonly<Record<Feed["kind"], string>> = {
  mqtt: "the MQTT broker gets the live figures (Settings, Home Assistant)",
  notify: "this service gets the notifications (Settings, Notifications)",
  evcc: "evcc gets the surplus (Settings, evcc)",
  mail: "the mail server gets the bills (the settings of the accounts)",
  region: "the regional service gets the street's uploads (`region` in edso.yaml)",
  objectStore: "the object store gets the encrypted records (`objectStore` in edso.yaml)",
  ipfs: "the IPFS node gets the encrypted records (`ipfs` in edso.yaml)",
};

export function ownerCommand(dependencies: BaseDependencies): Command {
  const code = withGateway(new Command("code"))
    .description("print a one-time owner code for setting the password")
    .action(async (flags: GatewayFlags) =>
      printCode(await createOwnerCode(ownerAccessOf(flags, dependencies, "owner")), dependencies),
    );
  const reset = withGateway(new Command("reset"))
    .description(
      "remove password, recovery code, sessions and API keys; replace the setup code; print a new owner code",
    )
    .action(async (flags: GatewayFlags) => {
      const access = ownerAccessOf(flags, dependencies, "owner");
      printCode(await resetOwner(access), dependencies);
      dependencies.terminal.error("The setup code has changed too; `edso street code` prints the new one.\n");
      await printWhatRemains(access.files, flags, dependencies);
    });
  const log = withGateway(new Command("log"))
    .description("list sign-ins, keys, invitations and changes of bank details, oldest first")
    .option("--json", "print as JSON")
    .action((flags: LogFlags) => printLog(flags, dependencies));
  return [
    code,
    reset,
    backupCodeCommand(dependencies),
    keyCommand(dependencies),
    log,
    certificateCommand(dependencies),
  ].reduce((all, one) => all.addCommand(one), new Command());
}

function backupCodeCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("backup-code"))
    .description("print the code that opens this gateway's backups, and create it if there is none")
    .option("--new", "replace the code, which ends the neighbours' copies under the old one")
    .action(async (flags: GatewayFlags & { readonly new?: boolean }) => {
      const access = ownerAccessOf(flags, dependencies, "owner");
      const code = (flags.new ? null : storedBackupCode(access.files.dataDirectory)) ?? drawBackupCode();
      await useBackupCode(access, code);

      dependencies.terminal.out(`${code}\n`);
      dependencies.terminal.error("The household needs this code if the gateway fails.\n");
    });
}

function keyCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("key"))
    .description("create and print an API key for a program")
    .argument("<name>", "name of the program; replaces its previous key")
    .addOption(
      new Option("--street", "also read the energy and money of all other homes").conflicts([
        "light",
        "device",
      ]),
    )
    .option("--change", "like --street, and also allow bids, votes and transactions")
    .addOption(
      new Option("--home", "only this home, its trades and the street's totals (default)").conflicts([
        "street",
        "change",
        "light",
        "device",
      ]),
    )
    .addOption(
      new Option("--light", "for a light node: only headers and votes, no household data").conflicts(
        "change",
      ),
    )
    .addOption(
      new Option(
        "--device <device>",
        "for a controller: only this device's claim on the surplus, and prices",
      ).conflicts(["change", "light"]),
    )
    .option("--allow-http", "also accept the key over plain HTTP, for a device without TLS")
    .action((name: string, flags: KeyFlags) => printKey(name, flags, dependencies));
}

function certificateCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("certificate"))
    .description("print the fingerprint of the web UI's certificate for HTTPS, or install your own")
    .argument("[files...]", "PEM files with a certificate, its chain and its private key")
    .option("--remove", "return to the gateway's own certificate")
    .option("--pem", "print the certificate without its key, for a program that verifies the gateway")
    .action(async (paths: readonly string[], flags: CertificateFlags) => {
      if (flags.remove && paths.length > 0)
        throw usageError("--remove takes no files", "leave out one of them");
      // The installer needs the fingerprint before the wizard has written a configuration.
      const access = ownerAccessOf(flags, dependencies, "owner", dataDirectoryOf(flags, dependencies));
      const texts = await Promise.all(
        paths.map(async (path) => decodeText(await readInputFile(path, MAX_PEM_BYTES))),
      );
      if (flags.remove || paths.length > 0)
        await replaceCertificate(access, flags.remove ? null : texts.join("\n"), dependencies.nowMs());
      const { server, isOwners } = await currentCertificate(access.files, hostname());
      const subject = `${isOwners ? "your" : "the gateway's own"} certificate for ${server.subjectAltName ?? server.subject}`;
      dependencies.terminal.out(flags.pem ? server.toString() : `${server.fingerprint256}\n`);
      dependencies.terminal.error(`This is ${flags.pem ? "" : "the SHA-256 fingerprint of "}${subject}.\n`);
    });
}

/** A reset cannot know whether the household or a stranger has set these, so it names them. */
async function printWhatRemains(
  files: OwnerFiles,
  flags: GatewayFlags,
  { terminal, env }: BaseDependencies,
): Promise<void> {
  if (storedCertificate(files, "owner") !== null)
    terminal.error(
      "An installed certificate stays. If it is not yours, run `edso owner certificate --remove`.\n",
    );
  try {
    const feeds = await listFeeds(configPath(flags, env), files.dataDirectory, env);
    if (feeds.length > 0)
      terminal.error("These servers still receive data. Remove any that you do not know:\n");
    for (const { kind, host } of feeds) terminal.error(`  ${escapeControls(host)}: ${FEED_TEXTS[kind]}\n`);
  } catch (error) {
    if (!isAgentError(error)) throw error;
    terminal.error(
      `edso: warning: the servers that still receive data could not be listed (${error.code}); check them under Settings\n`,
    );
  }
}

async function printLog(flags: LogFlags, dependencies: BaseDependencies): Promise<void> {
  const entries = (await listAudit(placesOf(flags, dependencies).dataDirectory)).toReversed();
  const rows = entries.map(({ atMs, action, role = "", subject = "", address = "" }) =>
    [
      `${new Date(atMs).toISOString().slice(0, "2027-01-31T10:00:00".length)}Z`,
      action,
      role,
      subject,
      address,
    ].map(escapeControls),
  );
  const headings = ["time", "action", "session", "subject", "address"];
  const view: AuditView = { schema: "edso.audit/1", entries };
  print(flags, dependencies, view, () =>
    rows.length === 0
      ? "the audit log is empty\n"
      : `${figureTable(headings, rows, headings.length).join("\n")}\n`,
  );
}

function printCode(code: string, { terminal }: BaseDependencies): void {
  terminal.out(`${code}\n`);
  terminal.error("Open the web UI and set a password with this one-time owner code.\n");
}

async function printKey(name: string, flags: KeyFlags, dependencies: BaseDependencies): Promise<void> {
  if (!KEY_NAME.test(name)) throw usageError("invalid key name", "use 1 to 60 characters on one line");
  const access = ownerAccessOf(flags, dependencies, "owner");
  const replaces = await hasKey(access.files, name);
  const key = await createKey(access, name, rightOf(flags, dependencies.nowMs()));
  if (flags.allowHttp) await allowHttp(access, name, true);

  dependencies.terminal.out(`${key}\n`);
  if (replaces) dependencies.terminal.error("The previous key with this name no longer works.\n");
  dependencies.terminal.error('Send it as "Authorization: Bearer KEY". It will not be shown again.\n');
}

function rightOf({ device, street, light, change }: KeyFlags, nowMs: number): KeyRight {
  if (device !== undefined) return { device: deviceOption(device), createdAtMs: nowMs };
  if (light === true) return "light";
  if (change === true) return "change";
  return street === true ? "look" : "home";
}
