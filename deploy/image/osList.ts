/**
 * Writes the list of operating systems with which Raspberry Pi Imager downloads, verifies and flashes the
 * image.
 *
 * @source raspberrypi/rpi-imager, doc/json-schema/os-list-schema.json
 */
import { createHash } from "node:crypto";
import { copyFileSync, createReadStream, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import manifest from "../../package.json" with { type: "json" };

const LIST = "os-list.json";
const ICON = "edso-gateway.svg";
/**
 * The boards that the image supports, with Imager's tags. Raspberry Pi's own list also gives the Pi 3's tag
 * to the Zero 2 W, so this list has its own devices, and the description names the boards too.
 */
const DEVICES = [
  { name: "Raspberry Pi 4", description: "Raspberry Pi 4 Model B", tags: ["pi4-64bit"] },
  { name: "Raspberry Pi 3", description: "Raspberry Pi 3 Model A+, B and B+", tags: ["pi3-64bit"] },
];
const DESCRIPTION =
  "For evaluation only: the kernel never gets security updates. Needs a Raspberry Pi 3 or 4 (not a Zero 2 W) " +
  "and a USB RS-485 adapter. After writing, fill in edso.toml on the card.";

/** The size and the SHA-256 hash of a file. */
export type Digest = { readonly bytes: number; readonly sha256: string };

/** Where and when the image is published. */
export type Publication = {
  /** The URL of the folder from which the build's files can be downloaded. */
  readonly url: URL;
  readonly epochSeconds: number;
};

export async function digestOf(path: string): Promise<Digest> {
  const hash = createHash("sha256");
  let bytes = 0;
  for await (const piece of createReadStream(path)) {
    hash.update(piece);
    bytes += piece.length;
  }
  return { bytes, sha256: hash.digest("hex") };
}

/**
 * Writes the list and its icon next to the compressed image, and returns their names.
 *
 * @param packed the path of the compressed image
 * @param raw the digest of the image before it was compressed
 */
export async function writeOsList(
  packed: string,
  raw: Digest,
  { url, epochSeconds }: Publication,
): Promise<readonly string[]> {
  const urlOf = (name: string) => `${url.href.replace(/\/$/, "")}/${encodeURIComponent(name)}`;
  const download = await digestOf(packed);
  const entry = {
    name: `edso gateway ${manifest.version} (evaluation)`,
    description: DESCRIPTION,
    icon: urlOf(ICON),
    url: urlOf(basename(packed)),
    release_date: new Date(epochSeconds * 1000).toISOString().slice(0, "YYYY-MM-DD".length),
    extract_size: raw.bytes,
    extract_sha256: raw.sha256,
    image_download_size: download.bytes,
    image_download_sha256: download.sha256,
    architecture: "armv8",
    devices: DEVICES.flatMap(({ tags }) => tags),
    // Imager then does not offer its own settings, which the image would not apply.
    init_format: "none",
  };
  const list = { imager: { devices: DEVICES }, os_list: [entry] };
  writeFileSync(join(dirname(packed), LIST), `${JSON.stringify(list, null, 2)}\n`);
  copyFileSync(join(import.meta.dirname, "icon.svg"), join(dirname(packed), ICON));
  return [LIST, ICON];
}
