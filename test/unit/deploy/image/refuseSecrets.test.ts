/** An image with a key, a password or an identity in it is refused. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { refuseSecrets, secretsIn } from "../../../../deploy/image/refuseSecrets.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const HARMLESS: Readonly<Record<string, string>> = {
  "etc/machine-id": "",
  "etc/shadow": "root:*:20811::::::\ninstaller:!*:20811::::::\n",
  "etc/gshadow": "root:*::\nsudo:!::\n",
  "etc/ssh/sshd_config": "AuthorizedKeysFile .ssh/authorized_keys\n",
  "usr/share/doc/openssl/example.pem": "-----BEGIN PRIVATE KEY-----\n",
};
const SECRET: Readonly<Record<string, string>> = {
  "etc/machine-id": "0123456789abcdef0123456789abcdef\n",
  "etc/shadow": "root:$y$j9T$abc$def:20811::::::\n",
  "etc/ssh/ssh_host_ed25519_key.pub": "ssh-ed25519 AAAA\n",
  "etc/ssl/private/any": "-----BEGIN RSA PRIVATE KEY-----\n",
  "home/installer/.ssh/authorized_keys": "ssh-ed25519 AAAA\n",
  "var/lib/systemd/random-seed": "x",
};

const test = suite("secrets in the image");

test("each is reported, and lookalikes are not", () =>
  withTemporaryDirectory(async (root) => {
    put(root, HARMLESS);
    assert.equal(secretsIn(root), []);
    refuseSecrets(root);
    put(root, SECRET);
    assert.equal(secretsIn(root), Object.keys(SECRET).sort());
    assert.throws(() => refuseSecrets(root), /^DEPLOY_FILE: .*etc\/machine-id/);
  }));

test("a link such as var/run does not lead the search into the files of the machine that builds", () =>
  withTemporaryDirectory(async (directory) => {
    put(join(directory, "machine"), SECRET);
    put(join(directory, "image"), { "var/log/empty": "" });
    symlinkSync(join(directory, "machine"), join(directory, "image/var/run"));
    assert.equal(secretsIn(join(directory, "image")), []);
  }));

test.run();

function put(root: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
}
