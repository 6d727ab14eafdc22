# Alert rules for Prometheus. modules/manual/monitoring.md shows how to load them and how to write your own.
# A node that is down has no metrics, so no rule about a metric fires for it. NodeAbsent covers that case.
#
#   promtool check rules alerts.yaml
groups:
  - name: icn
    rules:
      - alert: QuarantineFull
        expr: icn_ledger_quarantine_size > 900
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'Quarantine near capacity ({{ $value }}/1000)'
          description: >-
            The quarantine is almost full. When it is full, the oldest items are dropped.
            Type "npm run node quarantine list", then release or drop items.

      - alert: PeerBackpressured
        expr: icn_gossip_peer_deficit_bytes < -50000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Peer {{ $labels.peer }} fetches more than its budget'
          description: >-
            A peer fetches more bytes than its class allows, so it must wait. The label "peer" is the end
            of its DID. Find the peer with "npm run node peers".

      - alert: HighQuarantineRate
        expr: rate(icn_ledger_entries_quarantined_total[5m]) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'High quarantine rate: {{ $value | humanize }}/s'
          description: >-
            More than one record a second goes into quarantine.
            Type "npm run node quarantine list" to see the reasons.

      # A node without peers sends no digests, so the rule looks only at linked nodes. With the default settings,
      # the digests of an idle node are at most 82 s apart. The window must be longer than that.
      - alert: DigestEmissionStalled
        expr: >-
          rate(icn_gossip_digests_sent_total[3m]) == 0
          and on (instance) icn_network_connections_active > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'The node sends no digests'
          description: >-
            The node has peers but sends no digests, so lost records may not be repaired.
            Check the setting digestIntervalMsMax and the log, then restart the node.

      - alert: NodeAbsent
        expr: up{job="murmuration"} == 0 or absent(up{job="murmuration"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'A node does not answer Prometheus'
          description: >-
            The node does not run, or Prometheus has a wrong port or token. Type "npm run node status",
            then compare the scrape configuration with modules/manual/monitoring.md.
