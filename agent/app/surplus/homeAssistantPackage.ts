/**
 * A Home Assistant package that runs one switched device on the street's surplus, with the times of the
 * gateway's own relay.
 *
 * @source Home Assistant, components/rest_command and components/template/binary_sensor.py. The first takes no
 *   certificate (commit 6875193c).
 */
import { entitySlug, sensorEntityId } from "../../core/surplus/deviceNames.ts";
import { RELAY_TIMES, START_DELAY_MS, STOP_DELAY_MS } from "../../core/surplus/relayRule.ts";

/** What the package depends on. Every text must already be free of quotes, spaces and braces. */
export type SwitchedDevice = {
  /** The gateway's web UI, without a trailing slash. */
  readonly gatewayUrl: string;
  readonly acceptsAnyCertificate: boolean;
  readonly gatewayName: string;
  readonly key: string;
  readonly device: string;
  readonly ratedW: number;
  /** Entity ids in Home Assistant. */
  readonly switchEntity: string;
  readonly powerEntity: string;
};

/** The most power that a claim may report. */
const MAX_POWER_W = 44_000;

/** Returns the YAML of the package. */
export function homeAssistantPackage(wanted: SwitchedDevice): string {
  const { gatewayUrl, gatewayName, key, device, ratedW, powerEntity } = wanted;
  const id = packageName(device);
  return `# Save this as packages/${id}.yaml in Home Assistant's configuration folder.
rest_command:
  ${id}_claim:
    url: ${gatewayUrl}/api/v1/surplus/claim${wanted.acceptsAnyCertificate ? "\n    verify_ssl: false" : ""}
    method: post
    content_type: application/json
    headers:
      authorization: Bearer ${key}
    payload: >-
      {% set scale = 1000 if state_attr('${powerEntity}', 'unit_of_measurement') == 'kW' else 1 %}
      {% set watts = (states('${powerEntity}') | float(0) * scale) | abs | int %}
      {"device": "${device}", "minW": ${ratedW}, "maxW": ${ratedW}, "powerW": {{ [watts, ${MAX_POWER_W}] | min }} }

template:
  - binary_sensor:
      # The gateway's sensor is unavailable when its value is stale, which counts as 0 W here.
      - name: ${id}_may_run
        unique_id: ${id}_may_run
        state: "{{ states('${sensorEntityId(gatewayName, `available_for_${device}`)}') | float(0) >= ${ratedW} }}"
        delay_on: { seconds: ${START_DELAY_MS / 1_000} }
        delay_off: { seconds: ${STOP_DELAY_MS / 1_000} }

automation:
${claiming(wanted, id)}

${switching(wanted, id)}
`;
}

/** It is an automation of its own, so that a failed request cannot keep the device from being switched off. */
function claiming({ device, switchEntity, powerEntity }: SwitchedDevice, id: string): string {
  return `  # A resting or unavailable switch claims nothing. The gateway drops a claim after two minutes.
  - id: ${id}_claim
    alias: edso claims power for ${device}
    max_exceeded: silent
    triggers:
      - trigger: time_pattern
        seconds: /10
    conditions:
      - condition: template
        value_template: "{{ has_value('${powerEntity}') }}"
      - condition: or
        conditions:
          - ${stateCondition(switchEntity, "on")}
          - ${stateCondition(switchEntity, "off", RELAY_TIMES.minRestMs - START_DELAY_MS)}
    actions:
      - action: rest_command.${id}_claim`;
}

function switching({ device, switchEntity }: SwitchedDevice, id: string): string {
  const action = (name: string) => `{ action: switch.${name}, target: { entity_id: ${switchEntity} } }`;
  const mayRun = `binary_sensor.${id}_may_run`;
  return `  # This repeats its decision, so that it also holds after a restart and renews a switch's own off timer.
  - id: ${id}_switch
    alias: edso switches ${device}
    max_exceeded: silent
    triggers:
      - trigger: time_pattern
        seconds: /10
    actions:
      - if:
          - ${stateCondition(mayRun, "on")}
        then:
          - condition: or
            conditions:
              - ${stateCondition(switchEntity, "on")}
              - ${stateCondition(switchEntity, "off", RELAY_TIMES.minRestMs)}
          - ${action("turn_on")}
        else:
          - ${stateCondition(switchEntity, "on")}
          # A switch that keeps losing its connection never seems to have run for long.
          - condition: or
            conditions:
              - ${stateCondition(switchEntity, "on", RELAY_TIMES.minRunMs)}
              - ${stateCondition(mayRun, "off", RELAY_TIMES.minRunMs)}
          - ${action("turn_off")}`;
}

function stateCondition(entity: string, state: "on" | "off", forMs?: number): string {
  const duration = forMs === undefined ? "" : `, for: { seconds: ${forMs / 1_000} }`;
  return `{ condition: state, entity_id: ${entity}, state: "${state}"${duration} }`;
}

export function packageName(device: string): string {
  return entitySlug(`edso_${device}`);
}
