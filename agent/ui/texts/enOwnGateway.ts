/** The English texts for the clock and the page about this gateway. */

export const enOwnGateway = {
  clock: {
    title: "Set the clock",
    lead: "No time server has set the gateway’s clock yet.",
    text: "With internet access, this screen disappears within a minute. Without it, check that this device shows the right time, and use that. A home that joins a street can also get the time from its neighbours.",
    gateway: "Gateway",
    device: "This device",
    use: "Use this device’s time",
    later: "Continue without it",
    unset: "The clock is not set",
    check: "Check the clock",
    untilRestart: "Without a time server or a real-time clock, do this again after each power cut.",
    done: "The time is confirmed. The gateway uses it within 10 seconds.",
  },
  own: {
    title: "This gateway",
    nameInvalid: "Use at least one letter or digit, and no invisible characters.",
    contact: "Installer’s contact details",
    contactHint: "Leave this empty to write on the sheet by hand.",
    save: "Save",
    saved: "Your changes are saved.",
    print: "Print handover sheet",
  },
  refusals: {
    PAGE_CLOCK_SYNCHRONISED:
      "A time server has set the gateway’s clock, and this device shows a different time. Correct the time on this device.",
    PAGE_CLOCK_UNSETTABLE:
      "This installation does not let the web UI set the clock. Set it on the gateway with “sudo date --set”, then try again.",
  },
};
