/** Checks the header of a bundle against one that OpenSSL signed. */
import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bundleHead, keyId, readHead } from "../../../../deploy/update/bundle.ts";
import type { UpdateError } from "../../../../deploy/update/updateError.ts";

const KEY = createPublicKey(`-----BEGIN PUBLIC KEY-----
MCowBQYDK2VwAyEAuXBFomCkCetemCkFNeO3LEKdTbLpFsVVE+k7c9n9Whk=
-----END PUBLIC KEY-----`);
/** The facts about the payload "hello", with its hash from sha256sum. */
const FACTS =
  '{"package":"edso","version":"0.2.0","architecture":"arm64","size":5,"sha256":"2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824"}';
/**
 * The signature of the first two lines, from `openssl pkeyutl -sign -rawin`. The key's digits are from `openssl pkey
 * -outform der | sha256sum`.
 */
const SIGNATURE =
  "dbdb1914bce7b579 QsLsRDq6HxkdL5XYodKGGKqrKgZvN/6fGZDefzw4C7ZDPv8gyKurabNVKaDEG8jGtwt40qRxEr0P2QbxsYogDg==";
const HEAD = `edso-update 1\n${FACTS}\n${SIGNATURE}\n`;

const test = suite("update bundle");

test("is read when a trusted key signed it, however few bytes come at a time", () => {
  for (let length = 0; length < HEAD.length; length++)
    assert.is(readHead(Buffer.from(HEAD.slice(0, length)), [KEY]), null, String(length));
  const head = readHead(Buffer.from(`${HEAD}hello`), [KEY]);
  assert.equal(head, { facts: JSON.parse(FACTS), length: HEAD.length });
});

test("is refused with the reason when it is not what was signed", () => {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const signed = (facts: object) => bundleHead({ ...JSON.parse(FACTS), ...facts }, privateKey).toString();
  const cases: readonly (readonly [string, string])[] = [
    ["!<arch>\ndebian-binary", "UPDATE_NO_BUNDLE"],
    ["edso-update 2\n", "UPDATE_NO_BUNDLE"],
    [HEAD.replace("0.2.0", "0.3.0"), "UPDATE_TAMPERED"],
    [HEAD.replace(keyId(KEY), "0".repeat(16)), "UPDATE_UNSIGNED"],
    [HEAD.replace(SIGNATURE, ""), "UPDATE_UNSIGNED"],
    [`edso-update 1\n${"x".repeat(5_000)}`, "UPDATE_TAMPERED"],
    [signed({ version: "--force-all" }), "UPDATE_NO_BUNDLE"],
    [signed({ architecture: "../arm64" }), "UPDATE_NO_BUNDLE"],
    [signed({ size: 2 ** 40 }), "UPDATE_NO_BUNDLE"],
    [signed({ size: 0 }), "UPDATE_NO_BUNDLE"],
    [signed({ sha256: "abc" }), "UPDATE_NO_BUNDLE"],
  ];
  for (const [text, code] of cases)
    assert.throws(
      () => readHead(Buffer.from(text), [KEY, publicKey]),
      (error: UpdateError) => error.code === code,
      `${code}: ${text.slice(0, 60)}`,
    );
});

test.run();
