/** The settings of the mail server, and how messages are handed to it. The server is a stream in memory. */
import { Duplex } from "node:stream";
import SMTPConnection from "nodemailer/lib/smtp-connection";
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  changeMailServer,
  mailLogin,
  mailServerView,
} from "../../../../../../agent/app/accounts/mail/mailServer.ts";
import { sendMails, sendTestMail } from "../../../../../../agent/app/accounts/mail/sendMails.ts";
import { securityOf } from "../../../../../../agent/app/accounts/mail/smtpSession.ts";
import { explain } from "../../../../../../agent/app/failures/failures.ts";
import { lastMailAttempts, writeMailServer } from "../../../../../../agent/config/stored/mailFiles.ts";
import { withAccountsFolder } from "../../../../../support/accounts/accountsFolder.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const SERVER = { host: "mail.invalid", port: 587, security: "none", user: "", from: "oak@example.org" };
const USUAL = {
  EHLO: "250-hello\r\n250 AUTH PLAIN",
  AUTH: "235 ok",
  DATA: "354 go on",
  STARTTLS: "502 no TLS",
};
const mailOf = (number, more = {}) => ({
  key: `bill-${number}`,
  attempt: 1,
  sender: "Oak",
  to: { name: "Ada", address: `to${number}@example.org` },
  subject: "Bill",
  text: "Hello",
  pdf: null,
  ...more,
});

/** `replies` has the replies by the start of a command, or by `.` for a message. An error breaks the connection. */
function streamTo(heard, replies) {
  let message = null;
  const answer = (line) => {
    const [, reply = "250 ok"] =
      Object.entries({ ...USUAL, ...replies }).find(([start]) => line.startsWith(start)) ?? [];
    heard.commands.push(line.split(/\s/)[0]);
    message = reply.startsWith?.("354") ? "" : null;
    setImmediate(() => (reply instanceof Error ? stream.destroy(reply) : stream.push(`${reply}\r\n`)));
  };
  const write = (chunk, _, done) => {
    if (message === null) answer(`${chunk}`);
    else message += chunk;
    if (message?.endsWith("\r\n.\r\n")) {
      heard.messages.push(message);
      answer(".");
    }
    done();
  };
  const stream = Object.assign(new Duplex({ read() {}, write }), {
    setTimeout() {},
    setKeepAlive() {},
    setNoDelay() {},
  });
  stream.push("220 ready\r\n");
  return stream;
}

/** Gives every connection a stream instead of a socket. */
const withServer = ({ replies = {}, ...server }, use) =>
  withAccountsFolder(async ({ dataDirectory, write }) => {
    const heard = { commands: [], messages: [], connections: [], counts: [] };
    const { connect } = SMTPConnection.prototype;
    SMTPConnection.prototype.connect = function (done) {
      heard.connections.push(this);
      this.options.connection = streamTo(heard, replies);
      this.alreadySecured = true;
      connect.call(this, done);
    };
    const stored = { ...SERVER, ...server };
    const login = JSON.stringify([stored.host, stored.port, stored.security, stored.user]);
    write("accounts/mail-server.json", stored);
    write("mail-password.json", { server: login, password: "secret" });
    const send = async (...mails) =>
      (
        await sendMails(
          dataDirectory,
          mails,
          () => 7,
          (count) => heard.counts.push(count),
        )
      ).map(({ state }) => state);
    const recordOf = async (key) => (await lastMailAttempts(dataDirectory, 0))(key);
    try {
      await use({ ...heard, dataDirectory, send, recordOf });
      assert.ok(
        heard.connections.every(({ destroyed }) => destroyed),
        "every connection is closed",
      );
    } finally {
      SMTPConnection.prototype.connect = connect;
    }
  });

test("automatic encryption is TLS on port 465, none on loopback, and otherwise STARTTLS", () => {
  const auto = (host, port = 25) => securityOf({ host, port, security: "auto" });
  assert.equal(
    ["localhost", "127.200.0.1", "::1"].map((host) => auto(host)),
    ["none", "none", "none"],
  );
  assert.equal(
    ["mail.invalid", "192.0.2.1", "::2"].map((host) => auto(host)),
    Array(3).fill("starttls"),
  );
  assert.equal([auto("localhost", 465), securityOf({ ...SERVER, port: 465 })], ["tls", "none"]);
});

test("a typed server is checked, and keeps its password only for the same login", () =>
  withAccountsFolder(async ({ dataDirectory }) => {
    const accounting = { dataDirectory, guard: (write) => write() };
    const change = (typed, password = "") =>
      changeMailServer(accounting, { ...SERVER, port: " 587 ", ...typed }, password);
    for (const [typed, field] of [
      [{ port: "5e2" }, "port"],
      [{ from: "oak" }, "from"],
      [{}, "user"],
    ])
      assert.is((await failsWith(() => change(typed, "secret"), "ENTRY_INVALID")).detail.field, field);
    await change({ host: " Mail.Invalid " });
    assert.equal(await mailServerView(dataDirectory), { ...SERVER, needsPassword: false });
    await change({ user: "oak" }, "secret");
    await change({ user: "oak", from: "elm@example.org" });
    assert.is((await mailLogin(dataDirectory)).password, "secret");
    assert.is((await mailServerView(dataDirectory)).needsPassword, false);
    await failsWith(() => change({ user: "elm" }), "MAIL_PASSWORD_NEEDED");
    await writeMailServer(dataDirectory, { ...SERVER, user: "oak" }, null);
    assert.is((await mailServerView(dataDirectory)).needsPassword, true);
    await changeMailServer(accounting, null, "");
    assert.is(await mailServerView(dataDirectory), null);
    await failsWith(() => mailLogin(dataDirectory), "MAIL_NO_SERVER");
  }));

test("messages share one connection, and an attempt is recorded and made only once", () =>
  withServer({ user: "oak" }, async ({ send, recordOf, commands, messages, counts }) => {
    const first = mailOf(1, { subject: "Bill\n1", pdf: { name: "bill-1.pdf", base64: "UERG" } });
    assert.equal(await send(first, mailOf(1), mailOf(2)), ["sent", "taken", "sent"]);
    assert.is(commands.join(" "), "EHLO AUTH MAIL RCPT DATA . MAIL RCPT DATA . QUIT");
    assert.equal(counts, [1, 2, 3]);
    assert.match(messages[0], /Subject: Bill 1\r\n.*filename="?bill-1.pdf.*UERG/s);
    assert.not.match(messages[1], "attachment");
    assert.equal(await recordOf("bill-2"), {
      key: "bill-2",
      attempt: 1,
      state: "sent",
      to: "to2@example.org",
      atMs: 7,
      reply: "",
    });
  }));

test("a refusal does not stop the next message, even if the server then needs a new connection", async () => {
  const refused = { "RCPT TO:<to1": "550 no such user" };
  for (const [replies, count] of [
    [refused, 1],
    [{ ...refused, RSET: "500 no" }, 2],
  ])
    await withServer({ replies }, async ({ send, recordOf, connections, commands }) => {
      assert.equal(await send(mailOf(1), mailOf(2)), ["refused", "sent"]);
      assert.equal([connections.length, commands.slice(0, 4)], [count, ["EHLO", "MAIL", "RCPT", "RSET"]]);
      assert.match((await recordOf("bill-1")).reply, "550 no such user");
    });
});

test("a message whose fate is unknown ends the run", () =>
  withServer({ replies: { ".": new Error("reset by peer") } }, async ({ send, recordOf, commands }) => {
    const { detail } = await failsWith(() => send(mailOf(1), mailOf(2)), "MAIL_INTERRUPTED");
    assert.is(detail.why, "to1@example.org: reset by peer");
    assert.equal(
      [(await recordOf("bill-1")).state, await recordOf("bill-2"), commands.at(-1)],
      ["unknown", null, "."],
    );
  }));

test("a failure before the first message says its cause without the password, and records nothing", async () => {
  for (const [server, code, why] of [
    [
      { user: "oak", replies: { AUTH: `535 secret is wrong${"!".repeat(400)}` } },
      "MAIL_LOGIN",
      /^(?=.*535 … is wrong).{300}$/,
    ],
    [{ security: "starttls" }, "MAIL_TLS", "502 no TLS"],
    [{ replies: { EHLO: new Error("self-signed certificate") } }, "MAIL_TLS", /^self-signed certificate$/],
    [{ replies: { EHLO: new Error("null route") } }, "MAIL_UNREACHABLE", /^null route$/],
    [{ replies: { EHLO: "421 TLS is being repaired" } }, "MAIL_UNREACHABLE", "421"],
  ])
    await withServer(server, async ({ send, recordOf }) => {
      assert.match((await failsWith(() => send(mailOf(1)), code)).detail.why, why);
      assert.is(await recordOf("bill-1"), null);
    });
});

test("only the encryption `tls` begins with TLS, and `none` ignores an offer of STARTTLS", async () => {
  for (const [server, isSecure] of [
    [{ security: "tls" }, true],
    [{ replies: { EHLO: "250-hello\r\n250 STARTTLS" } }, false],
  ])
    await withServer(server, async ({ send, connections }) => {
      assert.equal([await send(mailOf(1)), connections[0].secureConnection], [["sent"], isSecure]);
    });
});

test("a test message goes to the sender, and tells a refusal from an unclear answer", async () => {
  await withServer({}, async ({ dataDirectory, messages }) => {
    assert.is(await sendTestMail(dataDirectory, "de"), SERVER.from);
    assert.match(messages[0], /To: oak@example.org.*Subject: Testnachricht/s);
    assert.is(await sendTestMail(dataDirectory, "en", "elm@example.net"), "elm@example.net");
    assert.match(messages[1], "To: elm@example.net");
    await failsWith(
      () => sendTestMail(dataDirectory, "en", "a@b.example\r\nBcc: c@d.example"),
      "ENTRY_INVALID",
    );
  });
  for (const [replies, code] of [
    [{ ".": "400 try later" }, "MAIL_REFUSED"],
    [{ MAIL: "what?" }, "MAIL_REFUSED"],
    [{ ".": "399 unclear" }, "MAIL_UNREACHABLE"],
  ])
    await withServer({ replies }, async ({ dataDirectory, commands }) => {
      await failsWith(() => sendTestMail(dataDirectory, "en"), code);
      assert.is(commands.includes("QUIT"), code === "MAIL_REFUSED");
    });
});

test("the advice tells a temporary refusal, a wrong password and a mailbox that needs OAuth apart", async () => {
  const advice = { temporary: /^wait/, oauth: /OAuth/, password: /password again/, address: /the address/ };
  for (const [replies, code, kind] of [
    [
      { AUTH: "550 5.7.30 Basic authentication is not supported for Client Submission" },
      "MAIL_LOGIN",
      "oauth",
    ],
    [{ AUTH: "535 5.7.139 SmtpClientAuthentication is disabled for the Tenant" }, "MAIL_LOGIN", "oauth"],
    [{ EHLO: "250-hello\r\n250 AUTH XOAUTH2 OAUTHBEARER", AUTH: "504 what?" }, "MAIL_LOGIN", "oauth"],
    [{ EHLO: "250-hello\r\n250 AUTH XOAUTH2 PLAIN", AUTH: "535 no" }, "MAIL_LOGIN", "password"],
    [{ AUTH: "535 5.7.139 the user credentials were incorrect" }, "MAIL_LOGIN", "password"],
    [{ AUTH: "454 4.7.0 Temporary authentication failure" }, "MAIL_LOGIN", "temporary"],
    [{ EHLO: "421 too many connections" }, "MAIL_UNREACHABLE", "temporary"],
    [{ RCPT: "450-4.2.0 greylisted\r\n450 4.2.0 come back" }, "MAIL_REFUSED", "temporary"],
    [{ RCPT: "550 oauth@example.org is unknown, the next server said: 450 no" }, "MAIL_REFUSED", "address"],
  ])
    await withServer({ user: "oak", replies }, async ({ dataDirectory }) => {
      const { next, detail } = explain(await failsWith(() => sendTestMail(dataDirectory, "en"), code));
      assert.match(next, advice[kind], JSON.stringify(replies));
      assert.is(detail.obstacle, ["temporary", "oauth"].includes(kind) ? kind : undefined);
    });
});

test.run();
