/** The English texts about load profile access on the My data screen. */

export const enRecords = {
  title: "Access to your detailed consumption",
  kept: (records: number, copies: number) =>
    `Stored records: ${records}. Up to ${copies} neighbours keep an encrypted copy of each, which they cannot read.`,
  store: (url: string) => `An encrypted copy is uploaded to ${url}.`,
  inquiry: (days: number, from: string) =>
    `The Regulator may read the last ${days} days${from && `, but nothing before ${from}`}. You are notified each time.`,
  nobody: "You have not granted access to anyone.",
  staysRead: "Revoking access does not delete data that has already been read.",
  until: (date: string) => `Access granted until ${date}`,
  waiting: "Access requests",
  compare: (days: number) =>
    `Grant access only if the name or fingerprint matches the one the person gave you. Access lasts ${days} days.`,
  says: (reason: string) => `Reason given: “${reason}”`,
  confirm: "Grant access",
  refuse: "Deny",
  revoke: "Revoke access",
  inquiries: "Inquiries of the Regulator",
  inquiriesText:
    "Your gateway answers automatically. The Regulator can then fetch these days, and you see its reason when it does.",
  inquiryStates: {
    waiting: (date: string) => `Waiting for your gateway’s answer until ${date}`,
    unanswered: (date: string) => `Unanswered since ${date}. Your gateway can still answer.`,
    answered: (date: string) => `Answered on ${date}`,
    late: (date: string) => `Answered late on ${date}`,
  },
  audit: "Access log",
  read: "Data read",
  refused: "No data released",
  regulator: "The Regulator",
  allDays: "All days",
};
