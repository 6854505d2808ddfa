/** The stylesheet of the reports. It extends that of a bill, so that all documents look alike. */
import { BILL_STYLE } from "../../accounts/bills/billStyle.ts";

/** Matches the beginning of a report, and not that of a bill. */
export const REPORT_START = /^<!doctype html>.*\n\.tiles \{/s;

export const REPORT_STYLE = `${BILL_STYLE}
article { max-width: 60em; overflow-wrap: anywhere; }
h1 { margin: 0.15em 0 0.3em; font-size: 1.7em; text-wrap: balance; }
h2 + p { color: var(--quiet); margin-bottom: 0.5em; }
ul { padding-left: 1.2em; }
li + li { margin-top: 0.25em; }
section.long { break-inside: auto; }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(10em, 1fr)); gap: 0.7em; margin: 1.2em 0; }
.tiles b { display: block; font-size: 1.6em; letter-spacing: -0.02em; }
.caution { background: #fff6dd; border-left: 4px solid #c98a00; border-radius: 0.3em; padding: 0.7em 1em; }
p.caution { margin-bottom: 0.8em; }
.caution h2 { font-size: 1em; }
.saving { --source: #1d7d55; }
.loss { --source: #b3382c; }
.spare { --source: #f9dc92; }
.local { --source: #dd9400; }
i { display: block; background: var(--source); }
.scroll { overflow-x: auto; }
thead th { vertical-align: bottom; overflow-wrap: normal; }
tbody th { min-width: 6.2em; }
td i { height: 0.9em; margin-top: 0.25em; border-radius: 2px; }
.gauge { width: 18%; }
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(20em, 100%), 1fr)); gap: 0 2.5em; }
.plot { margin: 0.4em 0 2em; }
.bars { position: relative; display: flex; height: 11em; margin: 0.9em 0 0 3em; }
.rule { position: absolute; left: 0; right: 0; border-top: 1px solid var(--line); }
.rule.zero { border-color: var(--ink); z-index: 1; }
.bars span { position: absolute; font-size: 0.8em; color: var(--quiet); white-space: nowrap; }
.rule span { right: calc(100% + 0.5em); top: -0.75em; }
.bar { position: relative; flex: 1; }
.bar i { position: absolute; left: 12%; right: 12%; max-width: 5em; margin: 0 auto; }
.bar span { top: calc(100% + 0.3em); left: 50%; transform: translateX(-50%); }
tr > .words { text-align: left; white-space: normal; min-width: 12em; }
.details { font-size: 0.9em; }
@media screen and (max-width: 36em) { .gauge { display: none; } h1 { font-size: 1.5em; } .tiles b { font-size: 1.25em; } td { white-space: nowrap; } }
@media print { article { max-width: none; } .scroll { overflow: visible; } }
`;
