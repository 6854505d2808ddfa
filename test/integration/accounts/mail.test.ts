/** Bills and reminders reach a real SMTP server once, whatever fails on the way. */

import { readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MailRow, MailView } from "../../../agent/api/printed/mail.ts";
import { listAudit } from "../../../agent/app/access/audit.ts";
import { selfSigned } from "../../../agent/app/access/selfSigned.ts";
import { sendMails } from "../../../agent/app/accounts/mail/sendMails.ts";
import { securityOf } from "../../../agent/app/accounts/mail/smtpSession.ts";
import { listAccountsFiles } from "../../../agent/config/stored/accountsFiles.ts";
import { lastMailAttempts } from "../../../agent/config/stored/mailFiles.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { type Desk, MANDATE, withTreasurers } from "../../support/accounts/treasurers.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import type { CliOverrides } from "../../support/commands/cliWorld.ts";
import { MAIL_LOGIN, type MailServer, withMailServer } from "../../support/network/mailServer.ts";

const test = suite("bills by e-mail");
const BILLS = "mail bills --from 2026-03-30 --to 2026-03-31";
const DAYS = { from: "2026-03-30", to: "2026-03-31" };
const TYPED = { answers: MAIL_LOGIN.password };

const serverLine = (port: number) =>
  `mail server --host 127.0.0.1 --port ${port} --user ${MAIL_LOGIN.user} --from treasurer@example.org --password`;
const recipientsAt = ({ received }: MailServer) => received.splice(0).flatMap(({ recipients }) => recipients);
const stateOf = ({ account, last, willSend }: MailRow) =>
  `${account} ${last?.state ?? "-"}${willSend ? " +" : ""}`;

async function statesAt(desk: Desk, line: string, overrides?: CliOverrides): Promise<readonly string[]> {
  const { rows } = (await desk.ok(`${line} --preview --json`, overrides)).json() as MailView;
  return rows.filter(({ email }) => email !== null).map(stateOf);
}

async function addAddresses(desk: Desk, ...accounts: readonly number[]): Promise<void> {
  for (const account of accounts) await desk.ok(`sepa details ${account} --email home${account}@example.org`);
}

test("a server that refuses one bill and fails at another loses none, and gets none twice unasked", () =>
  withMailServer((server) =>
    withTreasurers({}, async (deskOf, street) => {
      const desk = await deskOf("dep1");
      await addAddresses(desk, 1, 2, 3, 4);
      await desk.ok(MANDATE);
      await desk.ok('street recipient 0004 --name Zoë"<evil@example.org>,');
      await desk.bill(30);
      assert.is((await desk.run(`${BILLS} --yes`)).code, "MAIL_NO_SERVER");
      await desk.ok(serverLine(server.port), TYPED);
      assert.is((await desk.run(BILLS)).code, "BOOKS_UNCONFIRMED");
      assert.match((await desk.ok(`${BILLS} --preview`)).out, /0005 dep5 +no address/);

      server.refused.add("home1@example.org");
      server.beforeAnswer = async ({ recipients }) => {
        // This is what a kill at this moment would leave on disk.
        const record = await (await lastMailAttempts(desk.data, desk.nowMs()))(`bill-${recipients[0]?.[4]}`);
        return record?.state !== "unknown" || recipients[0] === "home3@example.org" ? "drop" : undefined;
      };
      assert.is((await desk.run(`${BILLS} --yes`)).code, "MAIL_INTERRUPTED");
      assert.equal(recipientsAt(server), ["home2@example.org", "home3@example.org"]);
      assert.equal(await statesAt(desk, BILLS), ["0001 refused +", "0002 sent", "0003 unknown", "0004 - +"]);

      server.beforeAnswer = () => undefined;
      const second = await desk.run(`${BILLS} --yes`);
      assert.equal(
        [second.code, /home1@example.org.*no such\s+mailbox/s.test(second.error)],
        ["MAIL_REFUSED", true],
      );
      const [mail] = server.received;
      assert.equal(recipientsAt(server), ["home4@example.org"]);
      assert.equal([mail?.to].flat()[0]?.value, [
        { address: "home4@example.org", name: 'Zoë"<evil@example.org>,' },
      ]);
      assert.equal(
        [mail?.subject, mail?.attachments[0]?.filename],
        ["Electricity bill 4, 30 Mar 2026 – 30 Mar 2026", "0004-bill-4.pdf"],
      );
      assert.is(mail?.attachments[0]?.content.subarray(0, 5).toString(), "%PDF-");
      assert.match(mail?.text ?? "", /Please pay €3\.77 by 15 Apr 2026.*IBAN: DE89 3704 0044 0532 0130 00/s);

      server.refused.clear();
      assert.is((await desk.run(`${BILLS} --again 0009 --yes`)).code, "ACCOUNT_UNKNOWN");
      assert.is((await desk.ok(`${BILLS} --again dep3 --yes --json`)).json().sent, 2);
      assert.equal(recipientsAt(server), ["home1@example.org", "home3@example.org"]);
      await desk.ok(`${BILLS} --yes`);
      assert.equal(recipientsAt(server), []);

      assert.match((await desk.ok("mail reminders --yes")).out, "nothing is overdue");
      await desk.ok("admin payment --account dep4 --paid-in 1 --reason cash as grid-admin");
      await street.nextBlock();
      const overdue = { nowMs: () => Date.parse("2026-04-16T10:00Z") };
      const reminded = (await desk.ok("mail reminders --yes --json", overdue)).json() as MailView;
      assert.not(
        reminded.rows.some(({ account }) => account === "0002"),
        "a direct debit needs no reminder",
      );
      const reminder = server.received.find(({ recipients }) => recipients[0] === "home4@example.org");
      assert.match(reminder?.text ?? "", /Bill 4, due on 15 Apr 2026: €2\.77.*transfer €2\.77.*IBAN: DE89/s);
      assert.is((await statesAt(desk, "mail reminders", overdue)).at(-1), "0004 sent");
      const later = { nowMs: () => Date.parse("2026-04-30T10:00Z") };
      assert.is((await statesAt(desk, "mail reminders", later)).at(-1), "0004 sent +");

      await desk.ok("admin payment --account dep4 --paid-in 2.77 --reason cash as grid-admin");
      await street.nextBlock();
      await desk.ok(`${BILLS} --again dep4 --yes`, later);
      assert.match(
        server.received.at(-1)?.text ?? "",
        /PDF\.\s+This bill has already been paid.*again\.\s+Kind/,
      );
    }),
  ));

test("the password stays private, and reaches neither another server nor one without the required encryption", () =>
  withMailServer((server) =>
    withTreasurers({}, async (deskOf) => {
      const desk = await deskOf("dep1");
      const [closed] = await freePorts(1);
      const passwordFile = join(desk.data, "mail-password.json");
      await desk.ok(serverLine(server.port), { answers: "wrong-secret" });
      const refused = await desk.run("mail test");
      assert.equal([refused.code, refused.error.includes("wrong-secret")], ["MAIL_LOGIN", false]);
      const shown = await desk.ok("mail server --password", TYPED);
      await desk.ok("mail test");
      assert.equal(
        [recipientsAt(server), (await stat(passwordFile)).mode & 0o777],
        [["treasurer@example.org"], 0o600],
      );
      const copied = await Promise.all(
        (await listAccountsFiles(desk.data)).map(({ path }) => readFile(join(desk.data, path))),
      );
      assert.not(`${shown.out}${copied.join()}`.includes(MAIL_LOGIN.password));

      await desk.ok("mail server --from other@example.org");
      for (const change of [`--port ${closed}`, "--host localhost", "--user other", "--security none"])
        assert.is((await desk.run(`mail server ${change}`)).code, "MAIL_PASSWORD_NEEDED", change);
      for (const change of [
        "--from a@example.org\r\nBcc:b@example.org",
        "--host a\nb",
        "--user a\nb",
        "--port 0",
      ])
        assert.is((await desk.run(`mail server ${change} --password`, TYPED)).code, "CLI_USAGE", change);
      assert.is((await desk.run("sepa details 2 --email a@example.org\nb@example.org")).code, "CLI_USAGE");

      const injected = "A\r\nBcc: evil@example.org";
      const to = { name: injected, address: "home@example.org" };
      const mail = {
        key: "bill-1",
        attempt: 1,
        sender: injected,
        to,
        subject: injected,
        text: "\r\n.\r\nRSET\r\n",
        pdf: null,
      };
      const both = await Promise.all([1, 2].map(() => sendMails(desk.data, [mail], desk.nowMs, () => {})));
      assert.equal(both.flatMap((outcomes) => outcomes.map(({ state }) => state)).sort(), ["sent", "taken"]);
      const { subject, bcc, text } = server.received[0]!;
      assert.equal([subject, bcc, text?.includes("RSET")], ["A Bcc: evil@example.org", undefined, true]);
      assert.equal(recipientsAt(server), ["home@example.org"]);

      server.passwords.length = 0;
      await desk.ok("mail server --security starttls --password", TYPED);
      assert.equal([(await desk.run("mail test")).code, server.passwords], ["MAIL_TLS", []]);
      const pem = selfSigned("localhost");
      for (const security of ["starttls", "tls"])
        await withMailServer(
          async (untrusted) => {
            await desk.ok(`${serverLine(untrusted.port)} --security ${security}`, TYPED);
            assert.equal(
              [(await desk.run("mail test")).code, untrusted.passwords],
              ["MAIL_TLS", []],
              security,
            );
          },
          { key: pem, cert: pem, secure: security === "tls" },
        );
      await desk.ok(`${serverLine(closed ?? 0)} --security auto`, TYPED);
      assert.is((await desk.run("mail test")).code, "MAIL_UNREACHABLE");
      await rm(passwordFile);
      assert.is((await desk.run("mail test")).code, "MAIL_PASSWORD_NEEDED");
      assert.match((await desk.ok("mail server --remove")).out, "no mail server is set");
    }),
  ));

test("automatic encryption is required everywhere except on loopback", () => {
  const of = (host: string, port = 587) => securityOf({ host, port, security: "auto", user: "", from: "" });
  assert.equal(
    [
      of("smtp.example.org"),
      of("smtp.example.org", 465),
      of("192.0.2.1", 25),
      of("127.example.org"),
      of("2001:db8::1"),
    ],
    ["starttls", "tls", "starttls", "starttls", "starttls"],
  );
  assert.equal([of("localhost"), of("127.0.0.2"), of("::1")], ["none", "none", "none"]);
});

test("two browsers that send the same review send each bill once, and the server needs the owner's password", () =>
  withMailServer((server) =>
    withTreasurers({}, async (deskOf, { street }) => {
      const desk = await deskOf("dep1");
      await addAddresses(desk, 2, 4);
      await desk.bill(30);
      await withWebUi(
        street,
        { api: agentClient(join(desk.data, "agent.sock")), directory: desk.data },
        async ({ manager }) => {
          const { job, signed, sealed } = manager;
          const typed = {
            host: "127.0.0.1",
            port: `${server.port}`,
            security: "auto",
            user: MAIL_LOGIN.user,
            from: "a@example.org",
          };
          const save = async (password?: string) =>
            (
              await job(
                "mail-server",
                sealed("mail-server", { server: typed }, { mailPassword: MAIL_LOGIN.password }, password),
              )
            ).code;
          const withoutPassword = await job("mail-server", {
            server: typed,
            mailPassword: MAIL_LOGIN.password,
          });
          assert.equal(
            [withoutPassword.code, await save("not the password")],
            Array(2).fill("PAGE_PASSWORD_WRONG"),
          );
          assert.is(await save(), undefined);
          assert.ok((await listAudit(desk.data)).some(({ action }) => action === "mail-server-changed"));
          assert.not(JSON.stringify(await job("state", {})).includes(MAIL_LOGIN.password));

          const change = { kind: "mail", days: DAYS, again: [] };
          const { digest } = await job("review", change);
          const commit = async () => (await job("commit", signed(change, digest))).code;
          const meanwhile: unknown[] = [];
          server.beforeAnswer = async () => void meanwhile.push(await commit());
          assert.equal([await commit(), await commit()], [undefined, "PAGE_REVIEW_OUTDATED"]);
          assert.equal(meanwhile, Array(2).fill("PAGE_CHANGE_UNDER_WAY"));
          assert.equal(recipientsAt(server), ["home2@example.org", "home4@example.org"]);
        },
      );
    }),
  ));

test.run();
