/** Names as gateways and streets have them, made of what somebody typed. */

const MAX_LABEL = 32;
/** Letters that lose more than an accent. */
const SPELT_OUT: Readonly<Record<string, string>> = {
  ä: "ae",
  ö: "oe",
  ü: "ue",
  ß: "ss",
  æ: "ae",
  ø: "o",
  å: "a",
  ł: "l",
};

/** @param typed "Haus 5 (Müller)" @returns `haus-5-mueller`, as gateways and streets are called; empty when nothing is left */
export function labelOf(typed: string): string {
  const spelt = typed.toLowerCase().replace(/[äöüßæøåł]/g, (letter) => SPELT_OUT[letter] ?? letter);
  const plain = spelt.normalize("NFD").replace(/\p{M}/gu, "");
  return plain
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+/, "")
    .slice(0, MAX_LABEL)
    .replace(/-+$/, "");
}

/** What computers are called that nobody has named. */
const UNNAMED = /^(edso(-[0-9a-f]{4})?|raspberrypi|localhost)$/;

/** @param hostname of the gateway, as from edso.toml @returns the name that its home most likely has; empty when it tells nothing */
export function suggestedHome(hostname: string): string {
  const label = labelOf(hostname.split(".")[0] ?? "");
  return UNNAMED.test(label) ? "" : label;
}
