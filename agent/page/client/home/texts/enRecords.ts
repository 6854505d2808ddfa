/** What My data says of records, in English. */

export const enRecords = {
  title: "Who may read your detailed record",
  kept: (records: number, copies: number) =>
    `Records: ${records}. Up to ${copies} neighbours keep a locked copy of each, which they cannot read.`,
  store: (url: string) => `A locked copy goes to ${url}.`,
  inquiry: (days: number, from: string) =>
    `The Regulator may read the last ${days} days${from && `, but none before ${from}`}. You are told each time.`,
  nobody: "You have allowed nobody.",
  staysRead: "What was read stays read, also when you withdraw.",
  until: (date: string) => `Allowed until ${date}`,
  waiting: "Requests",
  compare: (days: number) =>
    `Allow only a name or number that the person has told you. It holds for ${days} days.`,
  says: (reason: string) => `They say: “${reason}”`,
  confirm: "Let them read",
  refuse: "Refuse",
  revoke: "Withdraw",
  audit: "Who asked",
  read: "Read",
  refused: "Got nothing",
  regulator: "The Regulator",
  allDays: "All days",
  RECORDS_ASKED_FOR: "Somebody asks for your detailed record",
  RECORDS_READ_BY_REGULATOR: "The Regulator has read your detailed record",
  RECORDS_INQUIRY_COMING: "The Regulator may soon read your detailed record",
};
