/**
 * Evidence that the wall clock has been set since boot. The evidence comes from the daemon that sets the
 * clock.
 *
 * The kernel's status is less reliable. `timedatectl` relies on the kernel's maximum error, which ntpsec
 * lowers as soon as it starts, before any server has answered. chronyd also lowers it briefly. A gateway
 * without a battery-backed clock would then sign with the time of its last shutdown.
 *
 * @source systemd, src/timedate/timedated.c, ntp_synced; ntpsec, ntpd/ntp_loopfilter.c, start_kern_loop;
 *   chrony, sys_linux.c, test_step_offset
 */

/** A command that exits with status 0 once its daemon has set the clock. */
export type ClockQuery = { readonly program: string; readonly args: readonly string[] };

/**
 * Files that exist once the clock has been set. The first is timesyncd's, and the second is for any other
 * program that sets the clock.
 *
 * @source systemd-timesyncd.service(8), FILES
 */
export const CLOCK_MARKERS: readonly string[] = [
  "/run/systemd/timesync/synchronized",
  "/run/edso/clock-synchronised",
];

/**
 * Commands that each query a time daemon once. chronyc succeeds if it knows its server and the remaining
 * correction is below 0.1 s. ntpwait succeeds if ntpsec's leap indicator says "synchronised". ntpwait makes
 * one attempt fewer than `-n` specifies.
 *
 * @source chronyc(1), waitsync; ntpwait(8)
 */
export const CLOCK_QUERIES: readonly ClockQuery[] = [
  { program: "chronyc", args: ["-h", "127.0.0.1,::1", "waitsync", "1", "0.1", "0", "1"] },
  { program: "ntpwait", args: ["-n", "2", "-s", "0"] },
];

/**
 * The file that holds the time of the real-time clock, in seconds.
 *
 * @source Linux, Documentation/ABI/testing/sysfs-class-rtc
 */
export const RTC_FILE = "/sys/class/rtc/rtc0/since_epoch";

/** A real-time clock that lost its battery restarts from a date long before this one. */
const RTC_EARLIEST_MS = Date.UTC(2025, 0, 1);
/**
 * The tolerated difference between the real-time clock and the wall clock. The real-time clock is read in
 * whole seconds, and it also set the wall clock in whole seconds.
 */
const RTC_TOLERANCE_MS = 5_000;

/**
 * The format of the random boot id.
 *
 * @source random(4), boot_id
 */
const BOOT_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** Checks whether a text, with or without its line break, is a boot id. */
export function isBootId(text: string): boolean {
  return BOOT_ID.test(text.trim());
}

/**
 * Checks whether the clock was seen to be set during the current boot.
 *
 * @param remembered the boot id that was stored when the clock was last seen to be set, or null if there is
 *   none
 * @param bootId the boot id of the running system, or null if it is unavailable
 */
export function wasSetInThisBoot(remembered: string | null, bootId: string | null): boolean {
  return bootId !== null && isBootId(bootId) && remembered?.trim() === bootId.trim();
}

/**
 * Checks whether the real-time clock has kept running and the wall clock agrees with it.
 *
 * @param shown the contents of {@link RTC_FILE}, or null if the file cannot be read
 * @param nowMs the wall clock time
 */
export function isSetByRtc(shown: string | null, nowMs: number): boolean {
  const shownMs = Number(shown) * 1000;
  return shownMs >= RTC_EARLIEST_MS && Math.abs(shownMs - nowMs) <= RTC_TOLERANCE_MS;
}
