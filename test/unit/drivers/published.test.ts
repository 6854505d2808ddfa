/** Definitions against what real devices answered. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { provenanceOf } from "../../../drivers/definition/provenance.ts";
import { registerCount, termsOf } from "../../../drivers/definition/register.ts";
import { decodeRegister } from "../../../drivers/reading/decode.ts";
import { deviceMeter } from "../../../drivers/reading/deviceMeter.ts";
import { knownMeter, METER_KINDS, meterDefinition } from "../../../drivers/registry.ts";
import { spaceOf } from "../../support/devices/registerSpace.ts";
import { oneDevice } from "../../support/devices/sunspecDevice.ts";
import { fakeDevice } from "../../support/fakes/fakeDevice.ts";
import { MAPPED_DEVICES } from "../../vectors/mappedDevices.ts";
import { CAPTURED_FRAMES } from "../../vectors/modbusFrames.ts";
import { PUBLISHED_MODELS } from "../../vectors/publishedModels.ts";
import { PUBLISHED_REGISTERS } from "../../vectors/publishedRegisters.ts";
import { TELEGRAMS } from "../../vectors/telegrams.ts";

/** In the chain of `oneDevice`. */
const FIRST_BODY = 40_072;

const test = suite("drivers/published");

for (const { definitionId, table, words, printed, readOff } of PUBLISHED_REGISTERS)
  for (const [quantity, value] of Object.entries({ ...readOff, ...printed }))
    test(`${definitionId} reads ${quantity} from published registers`, async () => {
      const definition = meterDefinition(definitionId);
      const register = definition.registers.find((each) => each.quantity === quantity)!;
      const space = spaceOf({ [table]: words });
      const terms = await Promise.all(
        termsOf(register).map((place) => space.read({ ...place, count: registerCount(place.type) })),
      );
      const decoded = decodeRegister(
        register,
        terms.flatMap((term) => term ?? []),
        definition.wordOrder,
      );
      assert.is(decoded.kind === "absent" ? null : Math.round(Number(decoded.value)), value);
    });

for (const { definitionId, maker, model, body, shows } of PUBLISHED_MODELS)
  test(`${definitionId} finds its values in a captured model`, async () => {
    const space = spaceOf({ holding: { [FIRST_BODY]: body } }, oneDevice(40_000, [model], maker));
    const sample = await deviceMeter(fakeDevice(space), knownMeter(definitionId), false).sample();
    assert.equal([sample.activeEnergyImport, sample.activeEnergyExport, sample.activePower], shows);
  });

test("each definition names its source, and claims exactly the evidence that the vectors hold", () => {
  const vectors = [
    ...CAPTURED_FRAMES,
    ...PUBLISHED_REGISTERS,
    ...PUBLISHED_MODELS,
    ...Object.values(TELEGRAMS),
  ];
  const idsIn = (devices: typeof MAPPED_DEVICES) => devices.flatMap(({ samples }) => Object.keys(samples));
  const captured = [
    ...vectors.map(({ definitionId }) => definitionId),
    ...idsIn(MAPPED_DEVICES.filter(({ source }) => source.startsWith("A captured response"))),
  ];
  for (const kind of METER_KINDS) {
    const { id } = kind;
    const { source, testedWith } = provenanceOf(kind);
    const mapped = kind.kind === "http" || idsIn(MAPPED_DEVICES).includes(id) ? "other-map" : "built";
    assert.is(testedWith, captured.includes(id) ? "capture" : mapped, id);
    assert.ok(source.length >= 10, id);
  }
});

test.run();
