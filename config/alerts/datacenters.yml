# Alerts for several datacenters, for Prometheus (`rule_files`). The Prometheus of each datacenter scrapes only its own members.
# A runner without the gossip singleton reports 0 for its backlogs, so these alerts use the maximum of a gauge.
groups:
  - name: rookery-datacenters
    rules:
      - alert: RookeryLinkDown
        expr: max by (datacenter) (rookery_link_up) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No member can reach {{ $labels.datacenter }}"
          description: "Its users get status 503 here, and its new posts arrive when the link is back. Nothing is lost within 72 hours; see docs/operations/alerts.md."
      - alert: RookeryLinkFlapping
        expr: sum by (datacenter) (changes(rookery_link_up[15m])) > 20
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The link to {{ $labels.datacenter }} is unstable"
          description: "Check the leaf connection in both NATS servers, and packet loss between them."
      - alert: RookeryLinkLag
        expr: max by (datacenter) (rookery_link_pending) > 500 and max by (datacenter) (rookery_link_up) == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} messages from {{ $labels.datacenter }} are waiting"
          description: "The link is up, but messages are applied too slowly. Check Postgres and rookery_gossip_failures_total."
      - alert: RookeryGossipDelay
        expr: histogram_quantile(0.99, sum by (datacenter, le) (rate(rookery_gossip_delay_seconds_bucket[10m]))) > 10
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Posts from {{ $labels.datacenter }} arrive more than 10 s late"
          description: "The delay counts from the time in the post's id, so clocks that differ also cause this alert."
      - alert: RookeryGossipBacklog
        expr: max(rookery_gossip_outbox_oldest_seconds) > 60
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "Changes have been waiting for {{ $value }} s to be sent to other datacenters"
          description: "The NATS server here accepts no messages, or no runner sends them. The changes wait in Postgres and are not lost."
      - alert: RookeryGossipRefused
        # A series begins with its first refusals, which `increase` ignores. So the whole count is taken if the process
        # lacked the series 15 minutes ago, or has started since.
        expr: |
          sum by (datacenter, reason) (
            increase(rookery_gossip_refused_total[15m]) > 0
            or (rookery_gossip_refused_total unless rookery_gossip_refused_total offset 15m) and on (instance) rookery_process_start_time_seconds offset 15m
            or rookery_gossip_refused_total and on (instance) time() - rookery_process_start_time_seconds < 900
          ) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Messages from {{ $labels.datacenter }} were refused: {{ $labels.reason }}"
          description: "Versions or topologies differ, or a datacenter sent changes that belong to another. The table gossip_refused has the messages."
      - alert: RookeryGossipWaiting
        expr: max by (datacenter, reason) (rookery_gossip_waiting_seconds) > 60
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "Private posts, follows and notifications from {{ $labels.datacenter }} are waiting: {{ $labels.reason }}"
          description: "They wait until its blocks and sanctions are copied. The reason is the table that cannot be copied, or that it is unreachable. The log of the job gossip-waiting has the error."
      - alert: RookeryDatacenterUnsupported
        expr: max by (datacenter) (rookery_datacenter_unsupported) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.datacenter }} runs a release that is too old to work beside this one"
          description: "Upgrade all its processes. Until then, it may refuse changes from here, and its private posts may wait. 'rookery datacenters status' names its release."
      - alert: RookeryGossipFailures
        expr: sum by (datacenter) (rate(rookery_gossip_failures_total[10m])) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Changes from {{ $labels.datacenter }} cannot be applied"
          description: "Runners retry, and log the reason."
      - alert: RookeryDatacentersDiffer
        expr: sum by (datacenter) (increase(rookery_gossip_compared_total{result="different"}[1h])) > 200
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "Comparisons with {{ $labels.datacenter }} keep finding differences"
          description: "This is normal during repair, after an outage or a deleted stream. Otherwise changes get lost between datacenters, or clocks differ by minutes."
      - alert: RookeryRemoteContentUnavailable
        expr: sum(rate(rookery_remote_content_unavailable_total[5m])) > 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Pages leave out posts because their content is unavailable"
          description: "The datacenters that own them are unreachable or slow. See rookery_remote_content_fetches_total by result."
