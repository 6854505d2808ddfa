/** The table of meters in the manual matches the registry. */
import { readFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { METER_KINDS } from "../../../drivers/registry.ts";

const PAGE = new URL("../../../docs/reference/supported-meters.md", import.meta.url);
const HEAD = [
  "| Definition | Manufacturer | Model | Factory bus settings | Factory unit id | Status |",
  "|---|---|---|---|---|---|",
];

const test = suite("docs/reference/supported-meters.md");

test("the table lists every kind of meter as the registry has it", async () => {
  const page = await readFile(PAGE, "utf8");
  const [, table = ""] = /<!-- meters -->\n([\s\S]*?)<!-- \/meters -->/.exec(page) ?? [];
  const expected = [...HEAD, ...METER_KINDS.map(row)].join("\n");
  assert.is(table.trim(), expected, "replace the table by the expected text");
});

test.run();

function row({ id, maker, model, serial, tcp, status }: (typeof METER_KINDS)[number]): string {
  const parity = serial?.parity.charAt(0).toUpperCase();
  const line =
    serial === null
      ? tcp === null
        ? "n/a"
        : `TCP ${tcp.port}`
      : `${serial.baudRate} ${serial.dataBits}${parity}${serial.stopBits}`;
  return `| \`${id}\` | ${maker} | ${model} | ${line} | ${(serial ?? tcp)?.unitId ?? "n/a"} | ${status} |`;
}
