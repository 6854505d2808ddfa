/** A real SMTP server on loopback, which parses and keeps what it receives. */

import type { AddressInfo } from "node:net";
import { type ParsedMail, simpleParser } from "mailparser";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";

export const MAIL_LOGIN = { user: "treasurer", password: "mailbox-secret-4711" } as const;

export type ReceivedMail = ParsedMail & { readonly recipients: readonly string[] };

export type MailServer = {
  readonly port: number;
  readonly received: ReceivedMail[];
  /** The passwords that clients have sent. */
  readonly passwords: string[];
  /** The recipients that the server refuses. */
  readonly refused: Set<string>;
  /** Runs when a message has arrived, and before the server answers. With `drop`, the connection breaks instead. */
  beforeAnswer(mail: ReceivedMail): Promise<"drop" | undefined> | "drop" | undefined;
};

export async function withMailServer(
  use: (server: MailServer) => Promise<void>,
  options: SMTPServerOptions = { disabledCommands: ["STARTTLS"] },
): Promise<void> {
  const state = { received: [], passwords: [], refused: new Set(), beforeAnswer: () => undefined };
  const own: Omit<MailServer, "port"> = state as Omit<MailServer, "port">;
  const server: SMTPServer = new SMTPServer({
    allowInsecureAuth: true,
    disableReverseLookup: true,
    closeTimeout: 100,
    ...options,
    onAuth: ({ username, password }, _, done) => {
      own.passwords.push(`${password}`);
      const isRight = username === MAIL_LOGIN.user && password === MAIL_LOGIN.password;
      done(isRight ? null : new Error(`${password} is wrong`), { user: username });
    },
    onRcptTo: ({ address }, _, done) => done(own.refused.has(address) ? new Error("no such mailbox") : null),
    onData: async (stream, { envelope }, done) => {
      const mail = {
        ...(await simpleParser(stream)),
        recipients: envelope.rcptTo.map(({ address }) => address),
      };
      own.received.push(mail);
      if ((await own.beforeAnswer(mail)) !== "drop") return done();
      for (const connection of server.connections) connection.close();
    },
  });
  server.on("error", () => {});
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  const { port } = server.server.address() as AddressInfo;
  await use(Object.assign(own, { port })).finally(() => new Promise<void>((closed) => server.close(closed)));
}
