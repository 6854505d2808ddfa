/** `edso mail server`: shows or changes the accounts' mail server. */

import { Command, Option } from "commander";
import { EntryError } from "../../app/accounts/entryError.ts";
import {
  changeMailServer,
  mailServerView,
  SUBMISSION_PORT,
  type TypedMailServer,
} from "../../app/accounts/mail/mailServer.ts";
import { usageError } from "../../app/failures/appError.ts";
import { MAIL_SECURITIES } from "../../config/stored/mailFiles.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, printLines, type Session } from "./session.ts";

type Flags = AccountsFlags &
  Partial<TypedMailServer> & { readonly password?: boolean; readonly remove?: boolean };

const SETTINGS = ["host", "port", "security", "user", "from", "password"] as const;

export function mailServerCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("server"))
    .description("show or change the mail server")
    .option("--host <name>", "name of the SMTP server")
    .option("--port <number>", `its port (at first: ${SUBMISSION_PORT})`)
    .addOption(
      new Option(
        "--security <kind>",
        "encryption (at first: auto, which requires TLS except on loopback)",
      ).choices(MAIL_SECURITIES),
    )
    .option("--user <name>", "user name, or an empty one for a server without a login")
    .option("--from <address>", "the sender's e-mail address")
    .option("--password", "ask for the password, or read it from standard input")
    .addOption(new Option("--remove", "delete the server and its password").conflicts([...SETTINGS]))
    .action((flags: Flags) =>
      withSession(flags, dependencies, async (session) => {
        if (flags.remove || SETTINGS.some((name) => flags[name] !== undefined)) await change(session, flags);
        await show(session);
      }),
    );
}

async function change({ accounting, dependencies }: Session, flags: Flags): Promise<void> {
  const old = flags.remove ? null : await mailServerView(accounting.dataDirectory);
  const typed: TypedMailServer = {
    host: flags.host ?? old?.host ?? "",
    port: flags.port ?? `${old?.port ?? SUBMISSION_PORT}`,
    security: flags.security ?? old?.security ?? "auto",
    user: flags.user ?? old?.user ?? "",
    from: flags.from ?? old?.from ?? "",
  };
  const password = flags.password
    ? (await dependencies.terminal.ask("password of the mail server: ", "hidden")).text
    : "";
  const server = await changeMailServer(accounting, flags.remove ? null : typed, password).catch(
    (error: unknown) => {
      throw error instanceof EntryError
        ? usageError(`${error.detail.why}`, `check --${error.detail.field}`)
        : error;
    },
  );
  // A community's directory has no audit log.
  if (accounting.kind !== "community")
    await commandAudit(
      accounting.dataDirectory,
      dependencies,
    )({ action: "mail-server-changed", subject: server?.host ?? "" });
}

async function show(session: Session): Promise<void> {
  const server = await mailServerView(session.accounting.dataDirectory);
  if (server === null) return printLines(session, ["no mail server is set; add --host and --from"]);
  const { host, port, security, user, from, needsPassword } = server;
  printLines(session, [
    `server      ${host}, port ${port}`,
    `encryption  ${security}`,
    `login       ${user === "" ? "none" : `${user}, ${needsPassword ? "needs its password" : "with a stored password"}`}`,
    `sender      ${from}`,
  ]);
}
