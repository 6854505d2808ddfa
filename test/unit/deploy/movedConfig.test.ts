/** A configuration that moves to /etc refers to the same files, and is otherwise unchanged. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parseConfig } from "../../../agent/config/settings/load.ts";
import { movedConfig } from "../../../deploy/takeOver/movedConfig.ts";

const OLD = "/home/pi/edso/dep1";
const STATE = "/var/lib/edso";
const LINES = `lines:
  - port: /dev/ttyUSB0   # the left one
    meters:
      - { role: consumption, definition: ./mine.yaml, unitId: 2, serial: "7" }
      - { role: generation, definition: eastron-sdm120, unitId: 1, serial: "8" }
`;

const test = suite("moved configuration");

function moved(text: string) {
  const result = movedConfig(text, parseConfig(text, `${OLD}/edso.yaml`), STATE);
  return { ...result, config: parseConfig(result.text, "/etc/edso/edso.yaml") };
}

test("changes paths and nothing else", () => {
  const text = `# mine\nname: dep1\ndataDirectory: .  # here\ngenesisFile: "genesis.cbor"\n${LINES}`;
  assert.is(
    moved(text).text,
    text
      .replace("dataDirectory: .", 'dataDirectory: "/var/lib/edso"')
      .replace('"genesis.cbor"', '"/var/lib/edso/genesis.cbor"')
      .replace("/dev/ttyUSB0", '"/dev/ttyUSB0"')
      .replace("./mine.yaml", '"/var/lib/edso/mine.yaml"'),
  );
});

test("names a genesis that lay beside the file without being named", () => {
  const { config } = moved(`name: dep1\ndataDirectory: .\n${LINES}`);
  assert.is(config.genesisFile, "/var/lib/edso/genesis.cbor");
  const flow = `{ name: dep1, dataDirectory: ., lines: [{ port: "tcp://192.0.2.1:502", meters: [
    { role: consumption, definition: eastron-sdm120, unitId: 1, serial: "8" }] }] }`;
  assert.is(moved(flow).config.genesisFile, "/var/lib/edso/genesis.cbor");
});

test("takes along what lies outside the data folder", () => {
  const { config, others } = moved(`name: dep1\ndataDirectory: .\ngenesisFile: ../street.cbor\n${LINES}`);
  assert.equal([...others], [["/home/pi/edso/street.cbor", "street.cbor"]]);
  assert.is(config.genesisFile, "/var/lib/edso/street.cbor");
});

test("takes along the file of a meter's key", () => {
  const { config } = moved(`name: dep1\ndataDirectory: .\n${LINES}    keyFile: keys/meter-1.key\n`);
  assert.is(config.lines[0]?.keyFile, "/var/lib/edso/keys/meter-1.key");
});

test("takes along the files of passwords and certificates, and leaves a path that stays right", () => {
  const { config, others } = moved(`name: dep1
dataDirectory: .
mqtt: { url: "mqtts://broker.example", username: edso, passwordFile: mqtt-password, caFile: ../ca.pem }
notify: { url: "https://ntfy.example/home", format: ntfy, tokenFile: ${OLD}/token }
region: { url: "https://region.example", caFile: /etc/ssl/certs/ca.pem }
${LINES}`);
  assert.equal(
    [config.mqtt?.passwordFile, config.mqtt?.caFile, config.notify?.tokenFile],
    ["mqtt-password", "/var/lib/edso/ca.pem", "/var/lib/edso/token"],
  );
  assert.is(config.region?.caFile, "/etc/ssl/certs/ca.pem");
  assert.equal([...others], [["/home/pi/edso/ca.pem", "ca.pem"]]);
});

test("moves a socket in the data folder, and leaves one elsewhere", () => {
  const at = (socket: string) =>
    moved(`name: dep1\ndataDirectory: .\napi: { socket: ${socket} }\n${LINES}`).config.api.socket;
  assert.is(at("./agent.sock"), "/var/lib/edso/agent.sock");
  assert.is(at("/run/edso/agent.sock"), "/run/edso/agent.sock");
});

test.run();
