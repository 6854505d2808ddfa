/** Finds the open TCP ports of one of the rig's guests, and reads the ports that SECURITY.md lists as open. */
import { connect } from "node:net";

const LAST_PORT = 65_535;
/** The firewall drops packets, so most attempts end with this timeout. It allows for a slow emulated guest. */
const ANSWER_LIMIT_MS = 3_000;
const AT_ONCE = 4_000;

/** Returns the open ports of a guest on the rig's own bridge, in ascending order. */
export async function openPorts(address: string): Promise<readonly number[]> {
  const open: number[] = [];
  let next = 1;
  const lane = async (): Promise<void> => {
    while (next <= LAST_PORT) {
      const port = next++;
      if (await takesConnections(address, port)) open.push(port);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, lane));
  return open.sort((one, other) => one - other);
}

/** Returns the ports from the table of open ports in the text of SECURITY.md, in ascending order. */
export function portsTold(page: string, protocol: "TCP" | "UDP"): readonly number[] {
  const rows = page.matchAll(/^\|\s*(\d+)\s*\/?\s*(TCP|UDP)\s*\|/gim);
  return [...rows]
    .filter(([, , told]) => told?.toUpperCase() === protocol)
    .map(([, port]) => Number(port))
    .sort((one, other) => one - other);
}

/** Returns true if a host on the rig's own bridge accepts connections on a TCP port. */
export function takesConnections(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (answer: boolean) => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(ANSWER_LIMIT_MS, () => end(false));
    socket.once("connect", () => end(true));
    socket.once("error", () => end(false));
  });
}
