/** The words with which people search for a section of a guide, if its title does not have them. */

/** The keys are paths below `/manual/guides/`. The build fails if one of these sections does not exist. */
export const KEYWORDS: Readonly<Record<string, string>> = {
  "add-a-home.html#invite-a-home": "new neighbour member join",
  "backup.html#back-up-and-replace-a-gateway": "backup restore broken SD card",
  "create-a-street.html#create-a-street": "setup code wizard",
  "dashboard.html#find-your-way-around": "language German English",
  "dashboard.html#pay-and-get-paid": "bill invoice IBAN transfer",
  "dashboard.html#reset-a-forgotten-password": "forgot lost login",
  "dashboard.html#sign-in-for-the-first-time": "login owner code",
  "dashboard.html#see-what-you-earned-paid-and-saved": "statement savings cost",
  "keys.html#take-over-with-the-spare-key": "forgot forgotten passphrase lost stolen admin key",
  "maintenance.html#get-a-message-when-something-fails": "alert alarm notification",
  "maintenance.html#update-the-gateways": "upgrade firmware new version",
  "month.html#4-deliver-the-bills": "send email e-mail SMTP",
  "month.html#5-collect-and-pay-out-by-sepa": "direct debit payout",
  "month.html#7-check-the-balances": "reminder overdue unpaid",
  "moves.html#record-a-move": "moving house leave new tenant",
  "moves.html#reset-the-gateway": "factory reset erase",
  "prices.html#set-prices": "change price tariff",
  "surplus.html#charge-a-car-with-evcc": "wallbox charger electric vehicle",
  "surplus.html#heat-water": "boiler heater heat pump",
  "troubleshooting.html#a-meter-is-not-read": "meter not responding offline silent missing",
  "troubleshooting.html#first-checks": "power cut blackout",
  "troubleshooting.html#set-the-clock": "wrong time NTP",
};
