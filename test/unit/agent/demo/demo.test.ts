import { suite } from "uvu";
import * as assert from "uvu/assert";
import { AppError } from "../../../../agent/app/failures/appError.ts";
import { explain } from "../../../../agent/app/failures/failures.ts";
import { type DemoFlags, isPlayable, readDemoFlags } from "../../../../agent/cli/demo/demo.ts";
import { DemoError } from "../../../../agent/demo/street/gateways.ts";

const flags = suite("demo flags");

function refusalOf(given: DemoFlags): AppError {
  try {
    readDemoFlags(given);
  } catch (error) {
    assert.instance(error, AppError);
    return error as AppError;
  }
  throw new Error(`accepted: ${JSON.stringify(given)}`);
}

flags("give four islanded gateways with intervals of 5 s, without an end, by default", () => {
  const { seed, ...rest } = readDemoFlags({});
  assert.equal(rest, {
    gateways: 4,
    intervals: null,
    intervalSeconds: 5,
    mode: "islanded",
    plan: { generationPercent: 100, defiant: null },
    dataDir: null,
    isJson: false,
    isVerbose: false,
  });
  assert.match(seed, /^\d{1,6}$/);
});

flags("select the playable street only if no option needs the showcase", () => {
  const plays = (given: DemoFlags) => isPlayable({ play: true, ...given });
  assert.ok([{}, { gateways: "8" }, { seed: "1", data: "x", scarce: true }].every(plays));
  const others = [
    { json: true },
    { showcase: true },
    { intervals: "1" },
    { intervalSeconds: "5" },
    { gateways: "3" },
    { gateways: "9" },
    { play: false },
  ];
  assert.equal(others.filter(plays), []);
  assert.equal(readDemoFlags({ play: true }), readDemoFlags({ showcase: true }));
});

flags("are taken as given", () => {
  const given = { gateways: "7", intervals: "10", intervalSeconds: "2", seed: "42", gridTied: true };
  assert.equal(
    readDemoFlags({ ...given, scarce: true, defiant: "home4", data: "/tmp/x", json: true, verbose: true }),
    {
      gateways: 7,
      intervals: 10,
      intervalSeconds: 2,
      seed: "42",
      mode: "grid-tied",
      plan: { generationPercent: 20, defiant: "home4" },
      dataDir: "/tmp/x",
      isJson: true,
      isVerbose: true,
    },
  );
});

flags(
  "select a grid-tied street with readable names for the showcase, and accept either name of a home",
  () => {
    for (const defiant of ["cottage-2", "home8"]) {
      const { mode, isShowcase, plan } = readDemoFlags({ showcase: true, gateways: "8", defiant });
      assert.equal([mode, isShowcase], ["grid-tied", true]);
      assert.equal(plan, {
        generationPercent: 100,
        defiant: "cottage-2",
        hasReadableNames: true,
        hasHeater: true,
      });
    }
    assert.is(refusalOf({ defiant: "cottage" }).code, "CLI_USAGE");
  },
);

flags("refuse an interval that does not divide a quarter of an hour, with the list and exit 64", () => {
  for (const intervalSeconds of ["1", "7", "901", "5.0", "", "-5"]) {
    const refusal = refusalOf({ intervalSeconds });
    assert.is(refusal.code, "CLI_USAGE");
    assert.match(String(refusal.detail.fix), /one of 2, 3, 4, 5, 6, 9, .*450, 900$/);
    assert.is(explain(refusal).exit, 64);
  }
});

flags("refuse a defiant household that is not in the street, and list the households", () => {
  const refusal = refusalOf({ gateways: "4", defiant: "dep4" });
  assert.is(refusal.code, "CLI_USAGE");
  assert.match(String(refusal.detail.fix), /one of these households: dep1, dep2, dep3, home4$/);
});

flags("refuse values that are out of range or not numbers", () => {
  for (const gateways of ["0", "41", "four", "1e1", " 4"])
    assert.is(refusalOf({ gateways }).code, "CLI_USAGE");
  for (const intervals of ["0", "-1", "1000001"]) assert.is(refusalOf({ intervals }).code, "CLI_USAGE");
  assert.is(refusalOf({ seed: "" }).code, "CLI_USAGE");
  assert.is(refusalOf({ seed: "x".repeat(65) }).code, "CLI_USAGE");
});

flags.run();

const exits = suite("demo exit codes");

exits("are those of sysexits", () => {
  assert.is(explain(new DemoError("DEMO_DATA_NOT_EMPTY")).exit, 73);
  assert.is(explain(new DemoError("DEMO_DATA_UNWRITABLE")).exit, 73);
  assert.is(explain(new DemoError("DEMO_GATEWAY_FAILED")).exit, 70);
  assert.is(explain(new DemoError("DEMO_GATEWAY_SILENT")).exit, 70);
  assert.is(explain(new DemoError("DEMO_NO_GATEWAY_LEFT")).exit, 70);
});

exits.run();
