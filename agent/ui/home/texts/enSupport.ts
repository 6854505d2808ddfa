/** The English texts about support, which only a prepared card offers. */

// biome-ignore format: one text per line
export const enSupport = {
  always: { name: "Let my installer log in at all times", text: "Otherwise, the logins below work only while you have opened support. Updates continue either way." },
  support: "Open support for a day",
  supportClosed: "Nobody can log in now.",
  supportUntil: (time: string) => `The logins work until ${time}. Closing support ends their sessions.`,
  tunnelClosed: "While support is open, your installer can log in from the internet.",
  tunnelUntil: (time: string) => `Your installer can log in until ${time}, also from the internet. Closing support ends those sessions at once.`,
  supportId: "Support ID",
  supportIdText: "Send this to your installer if they ask for it. It is not a secret.",
  sessions: "Support sessions",
  sessionsText: "Your installer’s computer has connected from the internet at these times.",
  sessionOpen: (from: string) => `Since ${from}, still connected`,
  sessionEnded: (from: string, until: string) => `From ${from} to ${until}`,
  sessionCut: (from: string) => `From ${from}, now ended`,
};
