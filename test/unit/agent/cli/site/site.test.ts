/** `edso site init | import | check` on made-up meters: unit n has the serial number 2104000n. */

import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { nodeVerifier } from "../../../../../agent/adapters/signer/nodeVerifier.ts";
import { storedBackupCode } from "../../../../../agent/app/backup/backupCodeFile.ts";
import type { PacedReadOut } from "../../../../../agent/app/dependencies.ts";
import { readMeteringPointList } from "../../../../../agent/app/site/meteringPointList.ts";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { meteringPointMeters } from "../../../../../agent/config/settings/meteringPointsInConfig.ts";
import { readGenesisFile } from "../../../../../agent/config/stored/genesisFile.ts";
import { readStoredMeteringPoints } from "../../../../../agent/config/stored/siteFiles.ts";
import { unixMs } from "../../../../../agent/core/units.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { listWorkbookOf } from "../../../../support/accounts/bankFiles.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { type CliOverrides, edso, linesThatRead } from "../../../../support/commands/cliWorld.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";

const test = suite("edso site");
const LIST =
  "name,meter,line,unit,serial\nMain,sdm630,a,1,21040001\nTür 1,sdm120,a,2,21040002\nTür 2,sdm120,a,3,21040003\n";

function meters(
  changed: (unitId: number) => Partial<PacedReadOut> & { powerW?: number } = () => ({}),
): CliOverrides {
  const openLine = linesThatRead(async ({ unitId }) => {
    if (unitId > 4) throw new DriverError("DRIVER_TIMEOUT", { unitId });
    const { powerW = 100, ...rest } = changed(unitId);
    const values = Object.entries({
      activeEnergyImport: 5_000,
      activeEnergyExport: 0,
      activePower: powerW,
    }).map(([quantity, value]) => ({ quantity, value, unit: "", obis: null }));
    return {
      takenAtMs: unixMs(0),
      values,
      meterSerial: `2104000${unitId}`,
      frames: [],
      sampleDurationMs: 500,
      ...rest,
    };
  });
  return { openLine };
}

async function siteIn(data: string) {
  const run = (line: string, overrides: CliOverrides = {}) =>
    edso(["site", ...line.split(" "), "--data", data], { ...meters(), ...overrides });
  assert.is((await run("init --name elm --line a=/dev/ttyUSB0")).error, "");
  const enrol = async (list: string | Uint8Array, flags = "--yes", overrides: CliOverrides = {}) => {
    await writeFile(`${data}/list.csv`, list);
    return run(`import ${data}/list.csv ${flags}`.trim(), overrides);
  };
  const configured = () =>
    meteringPointMeters(loadConfig(`${data}/edso.yaml`, {})).map(
      ({ meter }) => `${meter.point} ${meter.role} ${meter.serial}`,
    );
  return { data, run, enrol, configured };
}

const inSite = (use: (site: Awaited<ReturnType<typeof siteIn>>) => Promise<void>) => () =>
  withTemporaryDirectory(async (data) => use(await siteIn(data)));

test(
  "signs after confirmation, without names or serial numbers, and gives the same result when run again",
  inSite(async ({ data, enrol, configured, run }) => {
    assert.match((await enrol(LIST, "", { answers: "n" })).error, "SITE_UNCONFIRMED");
    assert.equal([configured(), await readStoredMeteringPoints(data)], [[], null]);
    assert.match(
      (await enrol(LIST, "", { answers: "y" })).out,
      /tuer-1 +sdm120 +a\/2 +21040002 +5\.0 +100 +flat +17.25 +new +ok/,
    );
    const signed = await readFile(`${data}/points.tx`, "latin1");
    assert.not.match(signed, /tuer|2104000/);
    await enrol(LIST);
    assert.is(await readFile(`${data}/points.tx`, "latin1"), signed);
    assert.equal(configured(), [
      "main grid 21040001",
      "tuer-1 consumption 21040002",
      "tuer-2 consumption 21040003",
    ]);
    assert.match(
      (await enrol("name,meter,unit\nShed,sdm120,4")).error,
      /leaves out main, tuer-1, tuer-2.*SITE_REFUSED/s,
    );
    assert.match((await run("init --name elm --line a=/dev/ttyUSB0")).error, "CLI_FILE_EXISTS");
  }),
);

test(
  "marks a flat with its own supplier in the configuration, until a list gives it another kind",
  inSite(async ({ data, enrol }) => {
    const list = (kind: string, role = "") => `name,meter,unit,kind,role\nFlat 1,sdm120,2,${kind},${role}\n`;
    const marked = () => meteringPointMeters(loadConfig(`${data}/edso.yaml`, {}))[0]?.meter.ownSupplier;
    assert.match((await enrol(list("Eigener Lieferant"))).out, /100 +own supplier +17.25 +new/);
    assert.is(marked(), true);
    await enrol(list("flat"));
    assert.is(marked(), undefined);
    assert.match((await enrol(list("own-supplier", "grid"))).error, /use consumption for a flat/);
    assert.match((await enrol(list("other"))).error, /plant, main,\s+own-supplier/);

    await edso(`site init --name isle --line a=/dev/ttyUSB0 --island --data ${data}/isle`.split(" "));
    await writeFile(`${data}/list.csv`, list("own-supplier"));
    const { error } = await edso(
      `site import ${data}/list.csv --yes --data ${data}/isle`.split(" "),
      meters(),
    );
    assert.match(error, /no\s+grid\s+connection.*SITE_REFUSED/s);
  }),
);

test(
  "does not cancel a waiting import while a later change needs its number",
  inSite(async ({ data, enrol, run }) => {
    await enrol(LIST);
    const cancel = "import --retire main --retire tuer-1 --retire tuer-2 --dry-run";
    assert.match((await run(cancel)).out, "replaces the previous import");
    await mkdir(`${data}/accounts/waiting`, { recursive: true });
    const offline = `--genesis ${data}/genesis.cbor --admin-keys ${data}/grid-admin --out ${data}/accounts/waiting/2.tx`;
    await edso(
      `admin payment --account supplier --paid-out 5 --reason invoice --sequence 2 ${offline}`.split(" "),
    );
    assert.match((await run(cancel)).error, /later\s+changes.*SITE_REFUSED/s);
  }),
);

test("a new site pays the supplier jointly, with prices from options or from a file, or is warned", () =>
  withTemporaryDirectory(async (root) => {
    const init = (name: string, ...options: readonly string[]) =>
      edso([
        "site",
        "init",
        "--name",
        "elm",
        "--line",
        "a=/dev/ttyUSB0",
        "--data",
        `${root}/${name}`,
        ...options,
      ]);
    const policyOf = async (name: string) =>
      (await readGenesisFile(`${root}/${name}/genesis.cbor`, nodeVerifier().verify)).genesis.policies[0]
        ?.policy;
    const prices = "--currency EUR --supplier-sells 0.32 --supplier-buys 0.08 --standing-charge 30ct".split(
      " ",
    );
    assert.match((await init("options", ...prices)).out, /supplier paid by +the site/);
    const first = await policyOf("options");
    assert.equal([first?.tariff?.supplierPaidBy, first?.standingCharge], ["street", 300_000n]);
    await writeFile(`${root}/p.yaml`, policyFileText({ microgrid: "elm", currency: "EUR" }));
    await init("file", "--policy", `${root}/p.yaml`);
    assert.is((await policyOf("file"))?.tariff?.supplierPaidBy, "street");
    await writeFile(
      `${root}/p.yaml`,
      policyFileText({ microgrid: "elm", currency: "EUR", supplierPaidBy: "homes" }),
    );
    assert.match((await init("homes", "--policy", `${root}/p.yaml`)).error, "share one connection");
    assert.match((await init("bare")).out, /warning: no prices.*edso tariff set/);
  }));

test(
  "reads a list as spreadsheets save it",
  inSite(async ({ enrol }) => {
    const { out } = await enrol(LIST, "--dry-run");
    for (const saved of [
      Buffer.from(
        `sep=;\r\nHaus;;\r\n\r\n${LIST.replaceAll(",", ";").replace("meter", "Zähler")};;;;\r\n`,
        "latin1",
      ),
      Buffer.from(`\ufeff${LIST.replaceAll(",", "\t")}`, "utf16le"),
      LIST.normalize("NFD"),
      'Unit ID,Notes,S/N,Model,Flat\n1.0,"a, b","21,040,001",Eastron SDM630,MAIN\n2,,="21040002",SDM 120, Tür 1\n3,,,SDM120,Tür 2',
    ])
      assert.is((await enrol(saved, "--dry-run")).out, out);
  }),
);

test(
  "signs nothing of a list with a fault, and names its line",
  inSite(async ({ data, enrol, configured }) => {
    for (const [list, told] of [
      [`${LIST}Shed,sdm120,a,4,021040002`, /:5:1 serial .*line 3 has the same.*TABLE_INVALID/s],
      [`${LIST}Shed,sdm120,a,3,9`, /:5:1 unit .*line 4 has the same/],
      [`${LIST}TÜR 1,sdm120,a,4,9`, /:5:1 name .*line 3 has the same/],
      [`${LIST}Shed,sdm120,a,,12345678`, /:5:1 unit is empty/],
      [`${LIST}Shed,,,,`, /:5:1 meter is empty/],
      [`${LIST}Shed,sdm120,b,4,9`, /:5:1 line is "b"/],
      [`${LIST}Shed,sdm120,a,4,2.1E+07`, /has rounded this number/],
      [`${LIST}Shed,sdm120,a,4,21,04`, /more cells than the header/],
      [`${LIST}"Shed,sdm120,a,4,9`, /:5:1 .*quote/],
      [`${LIST}Gateway,sdm120,a,4,`, /ROSTER_DUPLICATE name gateway/],
      [`${LIST}Shed,sdm120,a,5,9`, /shed: no response.*SITE_METERS_DIFFER/s],
      [
        LIST.replace("a,3", "a,4").replace("a,2", "a,3"),
        /tuer-1: reports serial number 21040003, which is the meter of tuer-2/,
      ],
      [LIST.replace("unit", "floor"), /no column unit/],
      ["PK\u0003\u0004", /save it again as xlsx or CSV/],
    ] as const)
      assert.match((await enrol(list)).error, told);
    assert.match(
      (
        await enrol(
          LIST,
          "--yes",
          meters(() => ({ sampleDurationMs: 6_100 })),
        )
      ).error,
      "SITE_LINE_FULL",
    );
    assert.equal([configured(), await readStoredMeteringPoints(data)], [[], null]);
  }),
);

test(
  "finds exchanged meters without serial numbers by a known load",
  inSite(async ({ enrol, run }) => {
    await enrol(LIST);
    const walk = (units: number[]) => {
      let loaded: number | undefined;
      const seen = meters((unitId) => ({ meterSerial: null, powerW: unitId === loaded ? 2_100 : 100 }));
      return run("check --load-watts 2000", {
        ...seen,
        onQuestion: () => {
          loaded = units.shift();
        },
      });
    };
    assert.is((await walk([2, 3])).exit, 0);
    assert.match((await walk([3, 2])).error, "tuer-1: the load appears on the meter of tuer-2");
  }),
);

test(
  "reads the list of meters from a workbook",
  inSite(async ({ enrol, configured }) => {
    const { exit, error } = await enrol(listWorkbookOf(...LIST.replaceAll(",", ";").split("\n")));
    assert.is(exit, 0, error);
    assert.ok(configured().includes("tuer-2 consumption 21040003"));
  }),
);

test(
  "warns of a flat that seems to be a plant, and names the columns that it ignores",
  inSite(async ({ enrol }) => {
    const warningsOf = async (name: string, shown: object, kind = "") => {
      const list = `name;meter;unit;kind;Etage\nHauptzähler;SDM630;1;;UG\n${name};SDM630;2;${kind};\nWohnung 1;SDM630;3;;1\n`;
      const { out, error } = await enrol(
        list,
        "--dry-run",
        meters((unitId) => (unitId <= 2 ? shown : {})),
      );
      assert.match(error, 'columns ignored: "Etage"');
      return out.replace(/\s+/g, " ").match(/warning: [^;]*/g) ?? [];
    };
    const counters = Object.entries({ activeEnergyImport: 40, activeEnergyExport: 9_000 }).map(
      ([quantity, value]) => ({ quantity, value, unit: "", obis: null }),
    );
    assert.equal(await warningsOf("PV Dach", { powerW: -6_000 }), [
      "warning: pv-dach is listed as flat, but it exports 6000 W",
    ]);
    assert.equal(await warningsOf("Garage", { values: counters }, "common"), [
      "warning: garage is listed as common, but its meter has counted more export than import",
    ]);
    assert.equal(await warningsOf("Solaranlage Süd", {}), [
      "warning: solaranlage-sued is listed as flat, but its name suggests a plant",
    ]);
    assert.equal(await warningsOf("PV Dach", { powerW: -6_000 }, "plant"), []);
    assert.equal(await warningsOf("Wohnung 2", {}), []);
  }),
);

test("refuses a list with M-Bus and Modbus meters on one bus, and M-Bus meters on a bus without even parity", () =>
  withTemporaryDirectory(async (directory) => {
    const path = `${directory}/list.csv`;
    await writeFile(path, "name,meter,unit,serial\nA,mbus,,12345678\nB,sdm120,1,9\n");
    const definitions = ["mbus", "sdm120"].map((id) => ({ id, maker: "", model: "" }));
    const faults = async (port: string) => {
      const known = { lines: [{ port, parity: "none", meters: [] }], definitions } as never;
      return JSON.stringify(await failsWith(() => readMeteringPointList(path, known), "TABLE_INVALID"));
    };
    assert.match(await faults("tcp://converter:5000"), "need separate buses");
    assert.match(await faults("/dev/ttyUSB0"), "parity to even");
  }));

test("a new site is asked for its second copy without a default, and a script leaves the choice open", () =>
  withTemporaryDirectory(async (directory) => {
    const init = async (name: string, overrides: CliOverrides, ...flags: readonly string[]) => {
      const data = `${directory}/${name}`;
      const words =
        "site init --name elm --line a=/dev/ttyUSB0 --currency EUR --time-zone UTC --island --trade 0.2";
      const { out, error } = await edso([...words.split(" "), "--data", data, ...flags], overrides);
      const isCreated = existsSync(data);
      if (isCreated) assert.match(out, `backup code ${storedBackupCode(data)}`);
      return isCreated ? loadConfig(`${data}/edso.yaml`, {}).secondCopy : /invalid answer/.exec(error)?.[0];
    };
    assert.is(await init("enter", { isTerminal: true, answers: [""] }), "invalid answer");
    assert.is(await init("typed", { isTerminal: true, answers: ["Stick", "y"] }), "stick");
    assert.is(await init("option", {}, "--second-copy", "witness"), "witness");
    assert.is(await init("script", {}), undefined);
  }));

test.run();
