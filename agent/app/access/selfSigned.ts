/**
 * Creates a gateway's own certificate. Load this file with `import()`, because a gateway needs it only once.
 *
 * @source RFC 5280, section 4.1 (the structure) and 4.1.2.5 (no end of validity); RFC 5758, section 3.2
 */
import { generateKeyPairSync, randomBytes, sign, X509Certificate } from "node:crypto";
import * as asn1 from "asn1js";

const OIDS = {
  commonName: "2.5.4.3",
  alternativeNames: "2.5.29.17",
  extendedKeyUsage: "2.5.29.37",
  serverAuthentication: "1.3.6.1.5.5.7.3.1",
  ecdsaWithSha256: "1.2.840.10045.4.3.2",
} as const;
/**
 * The fingerprint is on paper, and the clock may be wrong, so the certificate is valid at any time. The start must stay
 * before July 2019, because Apple limits later certificates to 825 days.
 *
 * @source https://support.apple.com/103769
 */
const VALID = { from: new Date("2000-01-01T00:00:00Z"), to: new Date("9999-12-31T23:59:59Z") } as const;
const CONTEXT_SPECIFIC = 3;
const TAGS = { version: 0, dnsName: 2, extensions: 3 } as const;
const VERSION_3 = 2;

const sequence = (...value: asn1.AsnType[]) => new asn1.Sequence({ value });
const oid = (value: string) => new asn1.ObjectIdentifier({ value });
const tagged = (tagNumber: number) => ({ idBlock: { tagClass: CONTEXT_SPECIFIC, tagNumber } });
const extension = (id: string, content: asn1.AsnType) =>
  sequence(oid(id), new asn1.OctetString({ valueHex: content.toBER() }));

/** Returns a new key and its certificate for a host's name in mDNS, both as PEM in one text. */
export function selfSigned(hostname: string): string {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const host = `${hostname.split(".")[0]}.local`;
  const algorithm = sequence(oid(OIDS.ecdsaWithSha256));
  const name = sequence(
    new asn1.Set({ value: [sequence(oid(OIDS.commonName), new asn1.Utf8String({ value: host }))] }),
  );
  const extensions = sequence(
    extension(
      OIDS.alternativeNames,
      sequence(new asn1.Primitive({ ...tagged(TAGS.dnsName), valueHex: Buffer.from(host) })),
    ),
    extension(OIDS.extendedKeyUsage, sequence(oid(OIDS.serverAuthentication))),
  );
  const signed = sequence(
    new asn1.Constructed({ ...tagged(TAGS.version), value: [new asn1.Integer({ value: VERSION_3 })] }),
    // The first byte keeps the serial number positive.
    new asn1.Integer({ valueHex: Uint8Array.of(1, ...randomBytes(15)) }),
    algorithm,
    name,
    sequence(new asn1.UTCTime({ valueDate: VALID.from }), new asn1.GeneralizedTime({ valueDate: VALID.to })),
    name,
    asn1.fromBER(publicKey.export({ type: "spki", format: "der" })).result,
    new asn1.Constructed({ ...tagged(TAGS.extensions), value: [extensions] }),
  );
  const signature = new asn1.BitString({ valueHex: sign("sha256", Buffer.from(signed.toBER()), privateKey) });
  const certificate = new X509Certificate(Buffer.from(sequence(signed, algorithm, signature).toBER()));
  return `${privateKey.export({ type: "pkcs8", format: "pem" })}${certificate}`;
}
