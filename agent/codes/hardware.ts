/** Error codes for the faults that `edso selftest` finds in a gateway's hardware. */

// biome-ignore format: a row a code
export const HARDWARE = {
  DISK_SLOW: { what: "the disk took a second or longer to store a small write", next: "run the test again while the gateway is idle; if it is still slow, replace the SD card with one of class A1 or A2" },
  DISK_TEST_FAILED: { what: "the disk did not store and return the test file", next: "check `sudo dmesg` for disk errors, make a backup, and replace the SD card" },
  METER_UNRELIABLE: { what: "some of the meter's responses are missing or corrupt", next: "check the cable, and on RS-485 its termination and its ground; `edso meter test` gives more advice" },
  MEMORY_LIMIT_OFF: { what: "the kernel ignores the memory limits of edso's services, so one faulty service can use all memory", next: "run `sudo edso board enable memory-limits`, then restart the gateway" },
  PORT_IS_CONSOLE: { what: "the kernel writes its messages to the meters' port", next: "remove the console= entry for this port from /boot/firmware/cmdline.txt, then restart the gateway" },
  RTC_WRONG: { what: "the real-time clock is missing or shows the wrong time", next: "check its battery, select Use this device's time under Settings and Gateway in the web UI to set it, then test again" },
  SELFTEST_FAILED: { exit: 69, what: "one or more checks of the hardware failed", next: "fix the first failed check, then run `edso selftest` again" },
  SELFTEST_NOT_SERVICE: { what: "the agent is not running as edso.service, so the service's sandbox and device rights were not tested", next: "stop this agent, start the service with `sudo systemctl start edso`, then test again" },
  WATCHDOG_OFF: { what: "a watchdog is not running, so a gateway that hangs is not restarted", next: "check RuntimeWatchdogSec= with `systemd-analyze cat-config systemd/system.conf` and WatchdogSec= with `systemctl cat edso`, then restart the gateway" },
};
