/** Runs a mock Shelly Pro EM as a program, for a test that has a network of its own. Its arguments are the TCP port and the password. */
import { startHttpMeter } from "./httpMeters.ts";

const [tcpPort, secret = ""] = process.argv.slice(2);
console.log((await startHttpMeter("shelly-pro-em", { tcpPort: Number(tcpPort), secret })).port);
