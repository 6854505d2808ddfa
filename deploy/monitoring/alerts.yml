# The agent decides what a fault is. These rules only decide how long a fault may last.
groups:
  # These rules are for gateways that Prometheus scrapes as the job "edso". The durations assume 15-minute intervals.
  - name: edso
    rules:
      - alert: EdsoGatewayDown
        expr: up{job="edso"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          runbook: "edso doctor; edso codes AGENT_SILENT"
      - alert: EdsoMeterSilent
        expr: edso_faults{code=~"METER_UNREADABLE|DRIVER_PORT_GONE"} > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot read {{ $value }} of its meters or ports"
          runbook: "edso doctor; edso codes METER_UNREADABLE"
      - alert: EdsoLineNoisy
        expr: sum without (result) (rate(edso_modbus_requests_total{result="crc"}[30m])) / sum without (result) (rate(edso_modbus_requests_total[30m])) > 0.05
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has CRC errors in more than 5% of its Modbus responses"
          runbook: "edso doctor; edso codes DRIVER_CRC"
      - alert: EdsoNoQuorum
        expr: edso_faults{code=~"PEERS_TOO_FEW"} > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} can reach too few voters for a quorum"
          runbook: "edso doctor; edso codes PEERS_TOO_FEW"
      - alert: EdsoLedgerStands
        expr: edso_faults{code=~"LEDGER_STANDS"} > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not settling intervals"
          runbook: "edso doctor; edso codes LEDGER_STANDS"
      - alert: EdsoNotVoting
        expr: edso_hindrance == 1
        for: 45m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not voting"
          runbook: "edso doctor; edso codes {{ $labels.code }}"
      - alert: EdsoClockNotSet
        expr: edso_faults{code=~"CLOCK_NOT_SET|CLOCK_JUMPED"} > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not signing readings because its clock is not synchronised"
          runbook: "edso doctor; edso codes CLOCK_NOT_SET"
      - alert: EdsoClockApart
        expr: edso_faults{code=~"CLOCK_APART"} > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a clock that differs from its neighbours' clocks"
          runbook: "edso doctor; edso codes CLOCK_APART"
      - alert: EdsoDiskFilling
        expr: edso_faults{code=~"DISK_FILLING|DISK_SPACE_LOW"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space"
          runbook: "edso doctor; edso codes DISK_FILLING"
      - alert: EdsoNoPrices
        expr: edso_faults{code=~"PRICES_NOT_SET"} > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is in a street without prices, so its bills wait"
          runbook: "edso tariff set; edso codes PRICES_NOT_SET"
      - alert: EdsoNeighbourFault
        expr: edso_neighbour_faults > 0
        for: 10m
        # An agent that has restarted needs several intervals to report the fault again.
        keep_firing_for: 2h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} sees the fault {{ $labels.code }} in {{ $value }} of its neighbours"
          runbook: "edso peers; edso codes {{ $labels.code }}"
      - alert: EdsoFault
        expr: edso_faults{severity!="info", code!~"METER_UNREADABLE|DRIVER_PORT_GONE|PEERS_TOO_FEW|LEDGER_STANDS|CLOCK_(NOT_SET|JUMPED|APART)|DISK_(FILLING|SPACE_LOW)|PRICES_NOT_SET"} > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has the fault {{ $labels.code }}"
          runbook: "edso status; edso codes {{ $labels.code }}"

  # These rules are for gateways that push health reports. They raise one alert for one event.
  - name: edso-reports
    rules:
      - record: edso:gateway_reported_seconds
        expr: max by (instance, street) (last_over_time(edso_report_timestamp_seconds[14d]))
      - record: edso:street_reported_seconds
        expr: max by (street) (edso:gateway_reported_seconds)
      # A fault is current if the gateway's newest report has it.
      - record: edso:fault_reported_seconds
        expr: last_over_time(edso_report_fault_timestamp_seconds[12m]) >= on (instance, street) group_left edso:gateway_reported_seconds

      # Gateways report every five minutes. Those whose last reports are less than six minutes apart fell silent
      # together, so only their street, or the whole fleet, gets an alert. They need as long to return.
      - alert: EdsoGatewaySilent
        expr: time() - edso:gateway_reported_seconds > 720 and on (instance, street) edso:street_reported_seconds - on (street) group_right edso:gateway_reported_seconds > 360
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} in {{ $labels.street }} has not reported for {{ $value | humanizeDuration }}"
          runbook: "edso fleet; ask the household about its power, its internet and the reports under My data"
      - alert: EdsoStreetSilent
        expr: time() - edso:street_reported_seconds > 720 and scalar(max(edso:street_reported_seconds)) - edso:street_reported_seconds > 360
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "No gateway in {{ $labels.street }} has reported for {{ $value | humanizeDuration }}"
          runbook: "edso fleet; ask a household about the street's power and internet"
      - alert: EdsoFleetSilent
        expr: time() - max(edso:street_reported_seconds) > 720
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "No gateway at all has reported for {{ $value | humanizeDuration }}"
          runbook: "edso fleet; check the proxy, its certificate and the gateways' login"

      # An error about the neighbours or the prices concerns the whole street.
      - record: edso:gateway_errors
        expr: count by (instance, street, part) (edso:fault_reported_seconds{severity="error", part!~"neighbours|prices", code!="LEDGER_STANDS"})
      - alert: EdsoGatewayError
        expr: edso:gateway_errors
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} in {{ $labels.street }} reports{{ range printf "count by (code) (edso:fault_reported_seconds{instance=%q, street=%q, part=%q})" $labels.instance $labels.street $labels.part | query | sortByLabel "code" }} {{ .Labels.code }}{{ end }}'
          runbook: "edso fleet; edso codes CODE"
      - alert: EdsoNotSettling
        expr: count by (street) (edso:fault_reported_seconds{code="LEDGER_STANDS"})
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} of the gateways in {{ $labels.street }} settle no intervals"
          runbook: "edso fleet; edso codes LEDGER_STANDS"
      # Faults about the neighbours are effects while the street settles nothing, and on the first day of a silence.
      - alert: EdsoWarning
        expr: >-
          count by (street, code) (
            edso:fault_reported_seconds{part!="neighbours", code!="LEDGER_STANDS"} unless on (instance, street, part) edso:gateway_errors
            or edso:fault_reported_seconds{part="neighbours"} unless on (street) (
              time() - edso:gateway_reported_seconds > 420 < 86400 or edso:fault_reported_seconds{code="LEDGER_STANDS"}
            )
          )
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.code }} in {{ $labels.street }}, reported by{{ range printf "count by (instance) (edso:fault_reported_seconds{street=%q, code=%q})" $labels.street $labels.code | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}'
          runbook: "edso fleet; edso codes {{ $labels.code }}"
