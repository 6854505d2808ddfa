/** Keeps a serial port from stalling in an otherwise idle process. */

import type { SerialPort } from "serialport";

/**
 * serialport's poller calls JavaScript outside a callback scope. Node then runs the promises of a read or a write only
 * when something else wakes it, so a response would wait for its own timeout. Call this once the port is open.
 */
export function wakeAfterPolls({ port }: SerialPort): void {
  if (port === undefined || !("poller" in port)) return;
  for (const event of ["readable", "writable", "disconnect"])
    port.poller.on(event, () => setImmediate(() => {}));
}
