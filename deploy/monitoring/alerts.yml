# Alert rules for gateways that Prometheus scrapes as the job "edso". The durations assume 15-minute intervals.
groups:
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
        # An inverter may sleep at night.
        expr: edso_meter_up{role!="generation"} == 0 or max_over_time(edso_meter_up[1d]) == 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot read its {{ $labels.role }} meter"
          runbook: "edso doctor; edso codes METER_UNREADABLE"
      - alert: EdsoLineNoisy
        expr: sum without (result) (rate(edso_modbus_requests_total{result="crc"}[30m])) / sum without (result) (rate(edso_modbus_requests_total[30m])) > 0.05
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has CRC errors in more than 5% of its Modbus responses"
          runbook: "edso doctor; edso codes DRIVER_CRC"
      - alert: EdsoNoQuorum
        expr: edso_voters_in_reach < edso_voters_quorum
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} can reach too few voters for a quorum"
          runbook: "edso doctor; edso codes PEERS_TOO_FEW"
      - alert: EdsoLedgerStands
        expr: edso_unsettled_intervals > 2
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
        expr: edso_clock_trusted == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not signing readings because its clock is not synchronised"
          runbook: "edso doctor; edso codes CLOCK_NOT_SET"
      - alert: EdsoClockApart
        expr: abs(edso_clock_offset_seconds) >= 20
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a clock that differs from its neighbours' clocks"
          runbook: "edso doctor; edso codes CLOCK_APART"
      - alert: EdsoDiskFilling
        expr: edso_disk_free_bytes < 256 * 1024 * 1024
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space"
          runbook: "edso doctor; edso codes DISK_FILLING"
      - alert: EdsoNoPrices
        expr: edso_notice{code="PRICES_NOT_SET"} == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is in a street without prices, so energy is not charged"
          runbook: "edso tariff set; edso codes PRICES_NOT_SET"
