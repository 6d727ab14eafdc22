# Example values of metrics, and the alerts that they must raise: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 15s
tests:
  - name: a full quarantine
    interval: 15s
    input_series:
      - series: 'icn_ledger_quarantine_size{instance="n1"}'
        values: '899x8 901x40'
      - series: 'up{job="murmuration",instance="n1"}'
        values: '1x48'
    alert_rule_test:
      - { eval_time: 2m, alertname: QuarantineFull, exp_alerts: [] }
      # Over the limit since 2:15, so not for five minutes yet.
      - { eval_time: 7m, alertname: QuarantineFull, exp_alerts: [] }
      - eval_time: 8m
        alertname: QuarantineFull
        exp_alerts:
          - exp_labels: { severity: critical, instance: n1 }
            exp_annotations:
              summary: 'Quarantine near capacity (901/1000)'
              description: >-
                The quarantine is almost full. When it is full, the oldest items are dropped.
                Type "npm run node quarantine list", then release or drop items.
      - { eval_time: 8m, alertname: NodeAbsent, exp_alerts: [] }

  - name: one peer takes too much, another a little
    interval: 15s
    input_series:
      - series: 'icn_gossip_peer_deficit_bytes{instance="n1",peer="nDhzrLT3f5KG"}'
        values: '-50001x80'
      - series: 'icn_gossip_peer_deficit_bytes{instance="n1",peer="MkpTHR8VNsBx"}'
        values: '-49999x80'
    alert_rule_test:
      - { eval_time: 9m, alertname: PeerBackpressured, exp_alerts: [] }
      - eval_time: 11m
        alertname: PeerBackpressured
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1, peer: nDhzrLT3f5KG }
            exp_annotations:
              summary: 'Peer nDhzrLT3f5KG fetches more than its budget'
              description: >-
                A peer fetches more bytes than its class allows, so it must wait. The label "peer" is the end
                of its DID. Find the peer with "npm run node peers".

  - name: two quarantined a second, after a quiet time
    interval: 15s
    input_series:
      - series: 'icn_ledger_entries_quarantined_total{instance="n1"}'
        values: '0x20 30+30x60'
      - series: 'icn_ledger_entries_quarantined_total{instance="n2"}'
        values: '0+14x80'
    alert_rule_test:
      - { eval_time: 5m, alertname: HighQuarantineRate, exp_alerts: [] }
      - eval_time: 20m
        alertname: HighQuarantineRate
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1 }
            exp_annotations:
              summary: 'High quarantine rate: 2/s'
              description: >-
                More than one record a second goes into quarantine.
                Type "npm run node quarantine list" to see the reasons.

  - name: digests stop on one of three; one has no peers, one is only quiet
    interval: 15s
    input_series:
      - series: 'icn_gossip_digests_sent_total{instance="n1"}'
        values: '0+1x8 8x60'
      - series: 'icn_network_connections_active{instance="n1"}'
        values: '2x68'
      - series: 'icn_gossip_digests_sent_total{instance="n2"}'
        values: '0x68'
      - series: 'icn_network_connections_active{instance="n2"}'
        values: '0x68'
      - series: 'icn_gossip_digests_sent_total{instance="n3"}'
        values: '0 1x5 2x5 3x5 4x5 5x5 6x5 7x5 8x5 9x5 10x5'
      - series: 'icn_network_connections_active{instance="n3"}'
        values: '1x68'
    alert_rule_test:
      - { eval_time: 4m, alertname: DigestEmissionStalled, exp_alerts: [] }
      - eval_time: 9m
        alertname: DigestEmissionStalled
        exp_alerts:
          - exp_labels: { severity: critical, instance: n1 }
            exp_annotations:
              summary: 'The node sends no digests'
              description: >-
                The node has peers but sends no digests, so lost records may not be repaired.
                Check the setting digestIntervalMsMax and the log, then restart the node.

  - name: nobody was ever scraped
    interval: 15s
    input_series: []
    alert_rule_test:
      - eval_time: 3m
        alertname: NodeAbsent
        exp_alerts:
          - exp_labels: { severity: critical, job: murmuration }
            exp_annotations:
              summary: 'A node does not answer Prometheus'
              description: >-
                The node does not run, or Prometheus has a wrong port or token. Type "npm run node status",
                then compare the scrape configuration with modules/manual/monitoring.md.

  - name: one of two nodes is gone
    interval: 15s
    input_series:
      - series: 'up{job="murmuration",instance="n1"}'
        values: '1x40'
      - series: 'up{job="murmuration",instance="n2"}'
        values: '1x8 0x32'
    alert_rule_test:
      - { eval_time: 2m, alertname: NodeAbsent, exp_alerts: [] }
      - eval_time: 5m
        alertname: NodeAbsent
        exp_alerts:
          - exp_labels: { severity: critical, job: murmuration, instance: n2 }
            exp_annotations:
              summary: 'A node does not answer Prometheus'
              description: >-
                The node does not run, or Prometheus has a wrong port or token. Type "npm run node status",
                then compare the scrape configuration with modules/manual/monitoring.md.
