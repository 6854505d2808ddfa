/** Renders a card's label for the terminal, and adds it to a page from which all labels are printed together. */
import { X509Certificate } from "node:crypto";
import { join } from "node:path";
import { renderSVG, renderUnicodeCompact } from "uqr";
import { HOTSPOT_PAGE, type Hotspot } from "../../agent/core/installation/wifi.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { DeployError } from "../deployError.ts";

/** The page's name in the installer's folder. */
export const LABELS = "labels.html";
/** @source ISO/IEC 18004, 5.3.8 */
const QUIET_ZONE = 4;
/** The page holds setup codes and passwords. */
const PRIVATE = 0o600;
const PAGE = `<!doctype html><html lang="en"><meta charset="utf-8"><title>edso labels</title>
<style>
body { font: 10pt sans-serif }
section { display: inline-flex; align-items: center; width: 85mm; border: 1px dashed; break-inside: avoid }
svg { flex: none; width: 32mm }
p { overflow-wrap: anywhere }
small b { display: inline-block }
</style>
`;

/** What a label shows. Only the names of the Wi-Fi networks need escaping. */
export type Label = {
  readonly hostName: string;
  readonly code: string;
  readonly wifiNames: readonly string[];
  readonly hotspot: Hotspot;
  /** The certificate for HTTPS. */
  readonly pem: string;
};

/** Returns the label as text, with a QR code that opens the setup wizard. */
export function labelText(label: Label): string {
  const picture = renderUnicodeCompact(linkOf(label), { border: 2 });
  const { name, password } = label.hotspot;
  return [
    picture,
    `Address      ${addressOf(label)}`,
    `Setup code   ${label.code}`,
    `Certificate  ${fingerprintOf(label)}`,
    `Network      ${networkOf(label) ?? "a cable, because Imager has set up no Wi-Fi"}`,
    `Own Wi-Fi    ${name}, with the password ${password}`,
  ].join("\n");
}

/**
 * Adds a label to the page, or replaces the same card's. The page keeps an earlier card's label with the same name,
 * because that card may be the one that keeps the name.
 *
 * @returns true if another card on the page has the same name
 * @throws DeployError `CARD_NOT_WRITTEN`
 */
export async function keepLabel(folder: string, label: Label, nowMs: number): Promise<boolean> {
  const path = join(folder, LABELS);
  try {
    const isNamesake = (line: string) => line.includes(`<br>${addressOf(label)}<br>`);
    const others = (textIfAny(path) ?? PAGE)
      .split("\n")
      .filter((line) => !(isNamesake(line) && line.includes(label.code)));

    await writeWhole(path, others.join("\n") + labelHtml(label, nowMs), PRIVATE);
    return others.some(isNamesake);
  } catch (error) {
    const next = "correct that, and repeat the command; the card is prepared and keeps its code";
    const explanation = { what: `${path} cannot be written`, why: (error as Error).message, next };
    throw new DeployError("CARD_NOT_WRITTEN", explanation, error);
  }
}

function labelHtml(label: Label, nowMs: number): string {
  const time = new Date(nowMs).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
  const { name, password } = label.hotspot;
  const lines = [
    `<b>edso ${label.hostName}</b>`,
    addressOf(label),
    `Setup code <b>${label.code}</b>`,
    escaped(networkOf(label) ?? "Network cable"),
    `<small>After 5 minutes without a network, join the Wi-Fi <b>${name}</b> with the password <b>${password}</b> and open ${HOTSPOT_PAGE}</small>`,
    `<small>Certificate (SHA-256): ${fingerprintOf(label)}</small>`,
    `<small>${time}</small>`,
  ];
  return `<section>${renderSVG(linkOf(label), { border: QUIET_ZONE })}<p>${lines.join("<br>")}</p></section>\n`;
}

/** Imager remembers the previous home's network, so the installer must see which one this card has. */
function networkOf({ wifiNames }: Label): string | null {
  const names = wifiNames.map((name) => `"${name.replace(/\p{C}/gu, "?")}"`);
  return names.length === 0 ? null : `Wi-Fi ${names.join(" or ")}`;
}

function fingerprintOf({ pem }: Label): string {
  return new X509Certificate(pem).fingerprint256.replaceAll(":", " ");
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}

function addressOf({ hostName }: Label): string {
  return `http://${hostName}.local/`;
}

function linkOf(label: Label): string {
  return `${addressOf(label)}#code=${label.code}`;
}
