/** Which of a gateway's IPv6 addresses the router is opened for. The rows are synthetic, in the kernel's format. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ipv6UplinkIn } from "../../../../../agent/adapters/router/ipv6Uplink.ts";

const test = suite("IPv6 uplink address");
const ANY = "0".repeat(32);
const ROUTE = `${ANY} 00 ${ANY} 00 fe800000000000000000000000000001 00000400 00000001 00000000 00000003     eth0\n`;
const UNFIT = `fd000000000000000000000000000010 02 40 00 00     eth0
20010db800010001000000000000aaaa 02 40 00 01     eth0
20010db8000100090000000000000010 02 40 00 20     eth0
20010db8000200010000000000000010 03 40 00 00      wg0
`;
const LASTING = "20010db8000100010000000000000010 02 40 00 00     eth0\n";

test("is the stable public address on the network of the default route", () => {
  const line = ipv6UplinkIn(UNFIT + LASTING, ROUTE);
  assert.equal([line?.host, line?.router], ["2001:db8:1:1::10", { host: "fe80::1%eth0" }]);
});

test("is none without such an address, or without a route", () => {
  assert.equal(
    [ipv6UplinkIn(UNFIT, ROUTE), ipv6UplinkIn(LASTING, ""), ipv6UplinkIn("", "")],
    [null, null, null],
  );
});

test.run();
