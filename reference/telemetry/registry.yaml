# The metrics, spans and events of a node, in the form of OpenTelemetry's semantic conventions.
# A test compares this file with the code: the node emits exactly what is declared here.
# modules/manual/monitoring.md shows how to use them.
file_format: definition/2

attributes:
  - key: places
    type: string[]
    brief: The addresses of this computer from which mDNS looks for peers.
    stability: development
  - key: address
    type: string
    brief: The address of the other node.
    stability: development
  - key: network
    type: string
    brief: The id of a network.
    stability: development
  - key: proven
    type: boolean
    brief: Whether the link proves the key of the peer. If not, the peer only claims it.
    stability: development
  - key: aheadMs
    type: int
    brief: How far the clock of this computer is ahead of those of peers. Negative if it is behind, null if they agree.
    stability: development
  - key: peers
    type: string[]
    brief: The peers whose clocks were compared.
    stability: development
  - key: sure
    type: boolean
    brief: True if the clock of this computer is wrong. If false, the clock of the peer may be wrong.
    stability: development
  - key: tips
    type: any
    brief: The newest entries of each author in the batch.
    stability: development
  - key: accepted
    type: string[]
    brief: Ids of the entries that were accepted and count.
    stability: development
  - key: discarded
    type: any
    brief: Records that were dropped and not put into quarantine.
    stability: development
  - key: quarantined
    type: any
    brief: Records that were put into quarantine.
    stability: development
  - key: pending
    type: string[]
    brief: Ids of the entries that wait for missing earlier entries.
    stability: development
  - key: conflicts
    type: any
    brief: The forks that were found.
    stability: development
  - key: displaced
    type: string[]
    brief: Ids of earlier entries whose state the batch changed, for example by a fork.
    stability: development
  - key: timestamp
    type: int
    brief: Milliseconds since 1970.
    stability: development
  - key: hasIssues
    type: boolean
    brief: True if the operator should look at the report.
    stability: development
  - key: totalProcessed
    type: int
    brief: Number of entries in the batch.
    stability: development
  - key: topic
    type: string
    brief: A topic of this node. As a label it has at most 64 values. Further topics are added up as `other`.
    stability: development
    examples: ['ledger:hours']
  - key: status
    type: string
    brief: A status, such as a verdict of the ledger or the reason for a refused subscription.
    stability: development
    examples: [accepted, over_limit, not_permitted]
  - key: event
    type: string
    brief: In a metric, the name of a counted event. In an event, the name of that event.
    stability: development
    examples: [record_duplicate, hello_refused]
  - key: side
    type:
      members:
        - id: dialler
          stability: development
        - id: listener
          stability: development
    brief: Which side of a link this node is.
    stability: development
  - key: outcome
    type:
      members:
        - id: answered
          stability: development
        - id: refused
          brief: The node refused the request.
          stability: development
        - id: broken
          brief: The method threw an error.
          stability: development
    brief: How a request ended.
    stability: development
  - key: peer
    type: string
    brief: A peer. A metric has the end of its DID, a span has its DID, and an event has its name.
    stability: development
    examples: [nDhzrLT3f5KG]
  - key: records
    type: int
    brief: How many records.
    stability: development
  - key: bytes
    type: int
    brief: How many bytes.
    stability: development
  - key: writes
    type: int
    brief: How many writes.
    stability: development
  - key: rpc.method
    type: string
    brief: A method of the control server, or `unknown` if there is no such method.
    stability: development
    examples: [ledger.balance]
  - key: id
    type: string
    brief: The id of a record.
    stability: development
    examples: [b8b1f17e3e65008e5d29d8c1b4fd7dfe3e2e3c7a3b0a3c6f0d6a1d1e2f3a4b5c]
  - key: author
    type: string
    brief: The name of the author of a record.
    stability: development
    examples: [alice]
  - key: opener
    type: string
    brief: The name of the member who opened a private topic.
    stability: development
    examples: [alice]
  - key: sequence
    type: int
    brief: The number of a record in its author's chain.
    stability: development
  - key: number
    type: int
    brief: The number of a certificate.
    stability: development
  - key: epoch
    type: int
    brief: How often the stewards had changed.
    stability: development
  - key: kind
    type: string
    brief: The kind of decision in a certificate.
    stability: development
    examples: [checkpoint, ruling]
  - key: steward
    type: string
    brief: A steward, by name.
    stability: development
    examples: [alice]
  - key: ids
    type: string[]
    brief: The ids of records.
    stability: development
  - key: reason
    type: string
    brief: The reason, as a text for people.
    stability: development
    examples: [no space left on device]

# The metrics are generated from reference/host/telemetry/instruments.ts. Edit that file, then run:
#   npm run renew manual
metrics:
  - name: icn_gossip_announces_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Announcements sent. Each receiver counts once.'
    stability: development
  - name: icn_gossip_announces_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Announcements received.'
    stability: development
  - name: icn_gossip_requests_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Requests for records by id that this node sent.'
    stability: development
  - name: icn_gossip_requests_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Requests for records by id that this node received.'
    stability: development
  - name: icn_gossip_responses_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Answers that this node sent to requests by id.'
    stability: development
  - name: icn_gossip_responses_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Answers that this node received to its requests by id.'
    stability: development
  - name: icn_gossip_digests_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Digests sent. Each receiver counts once.'
    stability: development
  - name: icn_gossip_digests_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Digests received.'
    stability: development
  - name: icn_gossip_pull_requests_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Pull requests sent.'
    stability: development
  - name: icn_gossip_pull_requests_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Pull requests received.'
    stability: development
  - name: icn_gossip_pull_responses_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Frames that this node sent as answers to pulls.'
    stability: development
  - name: icn_gossip_pull_responses_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Frames that this node received as answers to pulls.'
    stability: development
  - name: icn_gossip_pull_truncated_total
    instrument: counter
    unit: '{answer}'
    brief: 'Answers to pulls that this node cut short, because the budget was used up.'
    stability: development
  - name: icn_gossip_bytes_pulled_total
    instrument: counter
    unit: 'By'
    brief: 'Bytes of the records that this node received by pulls.'
    stability: development
  - name: icn_gossip_bytes_pushed_total
    instrument: counter
    unit: 'By'
    brief: 'Bytes of sent frames that contain records: announcements, and answers to requests and pulls.'
    stability: development
  - name: icn_gossip_subscribes_received_total
    instrument: counter
    unit: '{message}'
    brief: 'Subscribe messages received.'
    stability: development
  - name: icn_gossip_subscriptions_rejected_total
    instrument: counter
    unit: '{topic}'
    brief: 'Subscriptions of peers that this node refused.'
    stability: development
    attributes:
      - ref: status
        requirement_level: required
  - name: icn_gossip_entries_published_total
    instrument: counter
    unit: '{record}'
    brief: 'Ledger records that this node signed.'
    stability: development
  - name: icn_gossip_entries_received_total
    instrument: counter
    unit: '{record}'
    brief: 'Ledger records of other authors that this node stored.'
    stability: development
  - name: icn_ledger_transactions_total
    instrument: counter
    unit: '{record}'
    brief: 'Records that the ledger judged. The label is the verdict.'
    stability: development
    attributes:
      - ref: status
        requirement_level: required
  - name: icn_ledger_merge_conflicts_total
    instrument: counter
    unit: '{conflict}'
    brief: 'Forks found: an author signed two records with the same number.'
    stability: development
  - name: icn_ledger_entries_quarantined_total
    instrument: counter
    unit: '{record}'
    brief: 'Records that were put into quarantine.'
    stability: development
  - name: icn_ledger_entries_discarded_total
    instrument: counter
    unit: '{record}'
    brief: 'Discarded records: duplicates, unreadable records, and records of another network or topic.'
    stability: development
  - name: icn_network_connections_total
    instrument: counter
    unit: '{link}'
    brief: 'Links opened. The label is the side of this node.'
    stability: development
    attributes:
      - ref: side
        requirement_level: required
  - name: icn_network_bytes_sent_total
    instrument: counter
    unit: 'By'
    brief: 'Bytes sent on all links.'
    stability: development
  - name: icn_network_bytes_received_total
    instrument: counter
    unit: 'By'
    brief: 'Bytes received on all links.'
    stability: development
  - name: icn_node_mishaps_total
    instrument: counter
    unit: '{mishap}'
    brief: 'Counted events, such as a refused message or a time-out.'
    stability: development
    attributes:
      - ref: event
        requirement_level: required
  - name: icn_rpc_requests_total
    instrument: counter
    unit: '{request}'
    brief: 'JSON-RPC requests to the control server.'
    stability: development
    attributes:
      - ref: outcome
        requirement_level: required
  - name: icn_store_commit_duration_seconds
    instrument: histogram
    unit: 's'
    brief: 'Time that the store takes to make the writes of one step durable.'
    stability: development
  - name: icn_gossip_bloom_fp_rate
    instrument: histogram
    unit: '1'
    brief: 'Expected rate of false positives of each filter that a peer sent.'
    stability: development
  - name: icn_store_commit_writes
    instrument: histogram
    unit: '{write}'
    brief: 'Number of writes in one commit to the store.'
    stability: development
  - name: icn_gossip_topics
    instrument: gauge
    unit: '{topic}'
    brief: 'Topics that are open on this node.'
    stability: development
  - name: icn_gossip_entries
    instrument: gauge
    unit: '{record}'
    brief: 'Records that the node holds, with all the earlier records that they name.'
    stability: development
    attributes:
      - ref: topic
        requirement_level: required
  - name: icn_gossip_waiting_entries
    instrument: gauge
    unit: '{record}'
    brief: 'Records that wait for missing earlier records.'
    stability: development
    attributes:
      - ref: topic
        requirement_level: required
  - name: icn_gossip_peer_deficit_bytes
    instrument: gauge
    unit: 'By'
    brief: 'Bytes that a peer may still fetch before it must wait. Negative if it fetched more.'
    stability: development
    attributes:
      - ref: peer
        requirement_level: required
  - name: icn_ledger_quarantine_size
    instrument: gauge
    unit: '{record}'
    brief: 'Items in quarantine.'
    stability: development
  - name: icn_council_certificates_certified
    instrument: gauge
    unit: '{certificate}'
    brief: 'Certificates that have enough votes.'
    stability: development
  - name: icn_council_certificates_accepted
    instrument: gauge
    unit: '{certificate}'
    brief: 'Certificates that this node has checked and accepted.'
    stability: development
  - name: icn_council_equivocations
    instrument: gauge
    unit: '{proof}'
    brief: 'Cases in which a steward signed two proposals or two votes for one certificate number.'
    stability: development
  - name: icn_ledger_accounts
    instrument: gauge
    unit: '{account}'
    brief: 'Accounts with a balance.'
    stability: development
    attributes:
      - ref: topic
        requirement_level: required
  - name: icn_network_connections_active
    instrument: gauge
    unit: '{link}'
    brief: 'Open links whose peer has proven its key.'
    stability: development
  - name: process_cpu_seconds_total
    instrument: counter
    unit: 's'
    brief: 'Processor time, user and system.'
    stability: development
  - name: process_resident_memory_bytes
    instrument: gauge
    unit: 'By'
    brief: 'Memory that is in RAM.'
    stability: development
  - name: process_start_time_seconds
    instrument: gauge
    unit: 's'
    brief: 'Start of the process, in seconds since 1970.'
    stability: development
  - name: nodejs_heap_used_bytes
    instrument: gauge
    unit: 'By'
    brief: 'Memory of JavaScript objects.'
    stability: development

spans:
  - type: node.restore
    kind: internal
    name:
      note: node.restore
    brief: 'The start: the node reads its store and computes the balances.'
    stability: development
    attributes:
      - ref: records
        requirement_level: required
  - type: session.hello
    kind: internal
    name:
      note: session.hello
    brief: One handshake, until the peer has proven its key or the link ends.
    stability: development
    attributes:
      - ref: side
        requirement_level: required
      - ref: peer
        requirement_level:
          conditionally_required: the peer was proven
  - type: store.commit
    kind: internal
    name:
      note: store.commit
    brief: The writes of one step, until they are durable.
    stability: development
    attributes:
      - ref: writes
        requirement_level: required
  - type: gossip.pull
    kind: internal
    name:
      note: gossip.pull
    brief: One pull, from the request to the last frame of the answer or to the time-out.
    stability: development
    attributes:
      - ref: topic
        requirement_level: required
      - ref: peer
        requirement_level: required
      - ref: records
        requirement_level: required
      - ref: bytes
        requirement_level: required
  - type: rpc.request
    kind: server
    name:
      note: rpc.request
    brief: One JSON-RPC request to the control server.
    stability: development
    attributes:
      - ref: rpc.method
        requirement_level: required

events:
  - name: connected
    brief: A link is open, and the peer has proven its key.
    stability: development
    attributes:
      - ref: event
      - ref: peer
  - name: disconnected
    brief: The link with a peer ended.
    stability: development
    attributes:
      - ref: event
      - ref: peer
  - name: delivered
    brief: A ledger record is stored and judged. All records that it names are stored too.
    stability: development
    attributes:
      - ref: event
      - ref: id
      - ref: topic
      - ref: author
      - ref: sequence
      - ref: status
  - name: heard
    brief: A record was stored in a topic that is not a ledger.
    stability: development
    attributes:
      - ref: event
      - ref: id
      - ref: topic
      - ref: author
      - ref: sequence
  - name: invited
    brief: Somebody opened a private topic for this node.
    stability: development
    attributes:
      - ref: event
      - ref: topic
      - ref: opener
  - name: merged
    brief: The node merged a batch with at least one new ledger record. The fields are the report.
    stability: development
    attributes:
      - ref: event
      - ref: tips
      - ref: accepted
      - ref: discarded
      - ref: quarantined
      - ref: pending
      - ref: conflicts
      - ref: displaced
      - ref: timestamp
      - ref: hasIssues
      - ref: totalProcessed
  - name: certified
    brief: The node checked a certificate and accepted it.
    stability: development
    attributes:
      - ref: event
      - ref: id
      - ref: number
      - ref: kind
  - name: equivocated
    brief: A steward signed two proposals or two votes for one certificate number.
    stability: development
    attributes:
      - ref: event
      - ref: steward
      - ref: epoch
      - ref: number
      - ref: ids
  - name: signing
    brief: The node stopped signing, and `status` is the cause. If `status` is null, the node signs again.
    stability: development
    attributes:
      - ref: event
      - ref: status
      - ref: reason
  - name: searching
    brief: The addresses from which mDNS looks for peers have changed. If there are none, `reason` has the cause.
    stability: development
    attributes:
      - ref: event
      - ref: places
      - ref: reason
  - name: foreign
    brief: The node met a node of another network or transport. Reported once for each node.
    stability: development
    attributes:
      - ref: event
      - ref: peer
      - ref: proven
      - ref: address
      - ref: network
  - name: unanswered
    brief: The node could not link with an address that you gave. Reported once for each address.
    stability: development
    attributes:
      - ref: event
      - ref: address
      - ref: reason
  - name: clock
    brief: The clock of this computer differs from those of peers, or agrees with them again.
    stability: development
    attributes:
      - ref: event
      - ref: aheadMs
      - ref: peers
      - ref: sure
  - name: failed
    brief: The store failed, and the node stops.
    stability: development
    attributes:
      - ref: event
      - ref: reason
  - name: missed
    brief: A watcher reconnected, but the node no longer has all events since its last id.
    stability: development
    attributes:
      - ref: event
