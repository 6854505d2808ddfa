/**
 * Tests the kernel's RS-485 mode. The request must match the kernel's headers, and a device without this mode is
 * refused with a reason. Only a real board can show that a transceiver is switched.
 */
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLine } from "../../../drivers/line.ts";
import { rs485Flags } from "../../../drivers/modbus/rs485.ts";
import { SimulatedTty } from "../../../drivers/simulator/simulatedTty.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const run = promisify(execFile);

/** Replaces ioctl(2) in the interpreter that calls it, and shows what the kernel would receive. */
const SPY = `
#include <dlfcn.h>
#include <stdarg.h>
#include <stdio.h>
#include <linux/serial.h>
#include <asm/ioctls.h>
int ioctl(int fd, unsigned long request, ...) {
  va_list list; va_start(list, request); void *argument = va_arg(list, void *); va_end(list);
  if (request != TIOCSRS485) return ((int (*)(int, unsigned long, void *))dlsym(RTLD_NEXT, "ioctl"))(fd, request, argument);
  struct serial_rs485 *mode = argument;
  fprintf(stderr, "SPY flags %u before %u after %u size %zu\\n", mode->flags, mode->delay_rts_before_send,
    mode->delay_rts_after_send, sizeof *mode);
  return -1;
}
`;

const test = suite("drivers/modbus/rs485");

test("a device whose driver has no RS-485 mode is refused, with the remedy", async () => {
  const tty = await SimulatedTty.open(() => {});
  const options = { ...SETTINGS, path: tty.path, nowMs: systemNowMs, onEvent: () => {} };
  const error = await failsWith(() => openLine({ ...options, rs485: "kernel-rts-high" }), "DRIVER_PORT_OPEN");
  assert.match(
    String(error.detail.why),
    /RS-485 mode could not be set in the kernel: TIOCSRS485: Inappropriate ioctl/,
  );
  assert.is(error.detail.hint, "set rs485 to adapter, because this port's driver has no RS-485 mode");
  await (await openLine(options)).close();
  await tty.close();
});

test("a missing device is reported as missing", async () => {
  const options = { ...SETTINGS, path: "/nonexistent/tty", nowMs: systemNowMs, onEvent: () => {} };
  const error = await failsWith(() => openLine({ ...options, rs485: "kernel-rts-low" }), "DRIVER_PORT_OPEN");
  assert.is(error.detail.hint, "check that the adapter is plugged in and that the path is correct");
});

test("RTS has one level while sending and the other while listening", () => {
  // SER_RS485_ENABLED 1, SER_RS485_RTS_ON_SEND 2, SER_RS485_RTS_AFTER_SEND 4 of linux/serial.h.
  assert.equal([rs485Flags("rts-high"), rs485Flags("rts-low")], [3, 5]);
});

const hasCompiler = await run("gcc", ["--version"]).then(
  () => true,
  () => false,
);
if (hasCompiler) test("what reaches the kernel is the structure of its own header", seenByKernel);
else
  leaveOut(
    "the kernel's view of the RS-485 mode",
    "missing gcc; install with: apt-get install gcc libc6-dev",
  );

test.run();

async function seenByKernel(): Promise<void> {
  const tty = await SimulatedTty.open(() => {});
  await withTemporaryDirectory(async (directory) => {
    const source = join(directory, "spy.c");
    const library = join(directory, "spy.so");
    await writeFile(source, `#define _GNU_SOURCE\n${SPY}`);
    await run("gcc", ["-shared", "-fPIC", "-o", library, source, "-ldl"]);
    const before = process.env.LD_PRELOAD;
    process.env.LD_PRELOAD = library;
    const options = { ...SETTINGS, path: tty.path, nowMs: systemNowMs, onEvent: () => {} };
    const error = await failsWith(
      () => openLine({ ...options, rs485: "kernel-rts-low" }),
      "DRIVER_PORT_OPEN",
    );
    if (before === undefined) delete process.env.LD_PRELOAD;
    else process.env.LD_PRELOAD = before;
    assert.match(String(error.detail.why), "SPY flags 5 before 0 after 0 size 32");
  });
  await tty.close();
}
