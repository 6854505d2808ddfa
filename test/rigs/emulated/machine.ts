/** Checks whether this machine can boot a gateway's image. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";

/** The required commands, each with its Debian package. */
const COMMANDS = {
  "qemu-system-aarch64": "qemu-system-arm",
  "qemu-img": "qemu-utils",
  dnsmasq: "dnsmasq-base",
  ip: "iproute2",
  unshare: "util-linux",
  mcopy: "mtools",
  sfdisk: "fdisk",
  debugfs: "e2fsprogs",
  chromium: "chromium",
  tmux: "tmux",
  ssh: "openssh-client",
} as const;

/** Returns a message that says what is missing, or null. */
export function whyNot(): string | null {
  if (process.getuid?.() !== 0) return "it needs root: its guests have a network of their own";
  if (!existsSync("/dev/net/tun")) return "there is no /dev/net/tun";
  const lacking = Object.entries(COMMANDS).filter(([command]) => !isThere(command));
  if (lacking.length === 0) return null;
  const packages = lacking.map(([, name]) => name).join(" ");
  return `there is no ${lacking.map(([command]) => command).join(", ")}: apt-get install ${packages}`;
}

function isThere(command: string): boolean {
  try {
    execFileSync("which", [command], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}
