/** The proof verifier as one self-contained HTML file, which works without trusting a gateway's code. */
import { assetText } from "./shared/assets.ts";

export function verifierPage(): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="content-security-policy" content="default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'">
<title>edso</title>
<style>${assetText("/verifier.css")}</style>
<script type="module">${assetText("/verifier.js")}</script>
<body><noscript>This page needs JavaScript. You can also verify a proof with <code>edso verify</code>.</noscript></body>
</html>
`;
}
