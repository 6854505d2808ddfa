/**
 * The stylesheet of a bill. It is inlined so that each bill file is self-contained. The site's web UI extends
 * it.
 */
export const BILL_STYLE = `
:root { --paper: #fff; --tint: #f3f6f4; --ink: #14201b; --quiet: #53625b; --line: #d3dbd7; }
* { box-sizing: border-box; margin: 0; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
body { background: var(--paper); color: var(--ink); font: 15px/1.4 system-ui, "Segoe UI", Roboto, "Noto Sans", sans-serif; font-variant-numeric: tabular-nums; overflow-wrap: break-word; }
article { max-width: 54em; margin: auto; padding: 2.5em 1.2em; }
article + article { break-before: page; }
h1 { font-size: 1.9em; letter-spacing: -0.02em; line-height: 1.2; }
h2 { font-size: 1.15em; margin-bottom: 0.3em; break-after: avoid; }
section { margin-top: 1.7em; break-inside: avoid; }
small, dt, thead, .legend { color: var(--quiet); }
small { display: block; font-size: 0.86em; font-weight: 400; }
.lines { white-space: pre-line; }
.letter { display: flex; flex-wrap: wrap; gap: 1.5em; justify-content: space-between; margin-bottom: 2em; }
.letter small { margin-bottom: 1.6em; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 0 1.2em; align-content: start; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 0.4em 0 0.4em 1em; text-align: right; vertical-align: top; font-weight: inherit; }
td { white-space: nowrap; }
tr { break-inside: avoid; }
tr > :first-child { padding-left: 0; text-align: left; }
thead { font-size: 0.86em; }
tbody tr { border-top: 1px solid var(--line); }
tbody .sum { border-top: 2px solid var(--ink); font-weight: 700; }
.box { background: var(--tint); border-radius: 0.6em; padding: 0.8em 1.2em 1em; }
.due tr:not(.sum) { border: 0; }
.due .sum { font-size: 1.5em; }
.changes td { white-space: normal; }
.advice { display: flex; flex-wrap: wrap; gap: 1em 2em; justify-content: space-between; }
.advice > :first-child { flex: 1 1 20em; min-width: 0; }
.advice dl { margin: 0.6em 0; }
.scan { width: 11em; }
.scan svg { display: block; background: #fff; }
.chart { display: grid; grid-template-columns: repeat(auto-fit, minmax(28px, 1fr)); gap: 1em 0; margin: 1em 0 0.6em; text-align: center; white-space: nowrap; font-size: 0.86em; }
.chart svg { display: block; width: 72%; max-width: 5em; height: 9em; margin: 0 auto 0.3em; }
.local { --source: #f3b41b; }
.supplier { --source: #6068b4; }
.late { --source: #9aaba3; }
rect { fill: var(--source); }
.legend { display: flex; flex-wrap: wrap; gap: 0 1.4em; font-size: 0.86em; }
.legend span::before { content: ""; display: inline-block; width: 0.8em; height: 0.8em; margin-right: 0.4em; background: var(--source); }
.marks { margin-top: 0.5em; font-size: 0.8em; }
.marks dd { font-family: ui-monospace, monospace; overflow-wrap: anywhere; }
@media screen and (max-width: 36em) { table { font-size: 0.82em; } .chart { font-size: 0.68em; } td { white-space: normal; padding-left: 0.5em; } .costs tr > :nth-child(3) { display: none; } }
@page { margin: 16mm 18mm; }
@media print { body { font-size: 9.5pt; } article { max-width: none; padding: 0; } }
`;
