# Alerts of Prometheus for operators of Martlet. docs/run/alerts.md has a section for each alert, which
# says what it means and what to do. `promtool check rules martlet-alerts.yml` checks this file.
# The names of the jobs in the scrape configuration must begin with "martlet".

groups:
  - name: martlet-servers
    rules:
      - alert: MartletServerDown
        expr: |
          up{job=~"martlet.*"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Prometheus could not read its metrics for two minutes: the server has stopped, hangs or cannot be reached. Meanwhile other replicas serve its data."
          runbook_url: docs/run/alerts.md#martletserverdown

      - alert: MartletServerRestarts
        expr: |
          changes(process_start_time_seconds{job=~"martlet.*"}[1h]) > 3
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} restarts again and again"
          description: "It started {{ $value }} times within an hour. The last lines of its log before each start say why it ended."
          runbook_url: docs/run/alerts.md#martletserverrestarts

      - alert: MartletClockSkew
        expr: |
          abs(martlet_clock_seconds - timestamp(martlet_clock_seconds)) > 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} is wrong"
          description: "It differs from the clock of Prometheus by {{ $value }} s. If the clocks of servers differ by more than five minutes, they refuse each other's requests."
          runbook_url: docs/run/alerts.md#martletclockskew

      - alert: MartletCertificateEnds
        expr: |
          martlet_tls_certificate_end_timestamp_seconds - time() < 7 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A TLS certificate of {{ $labels.instance }} expires soon"
          description: "It expires in {{ $value | humanizeDuration }}. From then on, clients and servers that check it cannot connect."
          runbook_url: docs/run/alerts.md#martletcertificateends

      - alert: MartletFileDescriptorsLow
        expr: |
          process_files_open_files / process_files_max_files > 0.8
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs out of file descriptors"
          description: "{{ $value | humanizePercentage }} of them are in use. Raise LimitNOFILE in its systemd unit."
          runbook_url: docs/run/alerts.md#martletfiledescriptorslow

      - alert: MartletHeapLow
        expr: |
          jvm_memory_usage_after_gc{job=~"martlet.*"} > 0.9
          or jvm_gc_overhead{job=~"martlet.*"} > 0.2
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs out of heap"
          description: "More than nine tenths of the heap are still in use after garbage collections, or these take more than a fifth of the time."
          runbook_url: docs/run/alerts.md#martletheaplow

  - name: martlet-devices
    rules:
      - alert: MartletDeviceOffline
        expr: |
          martlet_object_device_state{state="offline"} == 1
          or martlet_listing_device_state{state="offline"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} is offline"
          description: "A write, a sync or the index failed. The server does not use the device until it is opened again. If the disk is damaged, replace it."
          runbook_url: docs/run/alerts.md#martletdeviceoffline

      - alert: MartletDeviceHung
        expr: |
          martlet_object_device_state{state="hung"} == 1
          or martlet_listing_device_state{state="unavailable"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} is hung"
          description: "A call to the disk has not returned. The server refuses requests for this device (507) and serves its other devices."
          runbook_url: docs/run/alerts.md#martletdevicehung

      - alert: MartletDeviceRefused
        expr: |
          martlet_object_device_state{state="refused"} == 1
          or martlet_listing_device_state{state="refused"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} was not opened"
          description: "The server refused the device when it started: the disk is not mounted, belongs to another cluster, is in use, or was away for too long. The log and /recon/martlet/devices say which."
          runbook_url: docs/run/alerts.md#martletdevicerefused

      - alert: MartletDeviceFull
        expr: |
          martlet_object_device_state{state="full"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} is full"
          description: "It accepts at most deletions until there is space. Reads still work."
          runbook_url: docs/run/alerts.md#martletdevicefull

      - alert: MartletDeviceLowSpace
        expr: |
          martlet_object_device_state{state="low_space"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} is nearly full"
          description: "It refuses new objects (507), but accepts deletions. Add devices, or lower its weight."
          runbook_url: docs/run/alerts.md#martletdevicelowspace

      - alert: MartletDeviceFillingUp
        expr: |
          martlet_object_device_free_bytes / martlet_object_device_size_bytes < 0.1
          or (martlet_object_device_free_bytes / martlet_object_device_size_bytes < 0.3 and predict_linear(martlet_object_device_free_bytes[6h], 4 * 86400) < 0)
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} will soon be full"
          description: "Less than a tenth is free; or less than a third, and at the rate of the last six hours it will be full within four days."
          runbook_url: docs/run/alerts.md#martletdevicefillingup

      - alert: MartletDeviceErrors
        expr: |
          sum without (operation, kind) (increase(martlet_object_device_faults_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} has errors"
          description: "Operations on the disk or its index failed within the last quarter of an hour. The labels operation and kind of martlet_object_device_faults_total say which, and how."
          runbook_url: docs/run/alerts.md#martletdeviceerrors

      - alert: MartletDeviceSlow
        expr: |
          histogram_quantile(0.99, rate(martlet_object_device_call_duration_seconds_bucket{operation="sync"}[5m])) >= 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} is slow"
          description: "The 99th percentile of sync latency is a second or longer. Every write to the device waits for syncs."
          runbook_url: docs/run/alerts.md#martletdeviceslow

      - alert: MartletDeviceQueueLong
        expr: |
          martlet_object_lane_waiting > 100 or martlet_listing_lane_waiting > 100
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Many requests wait for device {{ $labels.device }} of {{ $labels.instance }}"
          description: "{{ $value }} requests wait for a thread: they arrive faster than the device can serve them."
          runbook_url: docs/run/alerts.md#martletdevicequeuelong

      - alert: MartletCompactionBlocked
        expr: |
          martlet_object_compaction_failed > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Compaction cannot read device {{ $labels.device }} of {{ $labels.instance }}"
          description: "Compaction cannot read {{ $value }} volumes, so it cannot free the garbage in them. The log says what is damaged."
          runbook_url: docs/run/alerts.md#martletcompactionblocked

      - alert: MartletQuarantineGrowing
        expr: |
          increase(martlet_object_device_quarantined_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Damaged objects were found on device {{ $labels.device }} of {{ $labels.instance }}"
          description: "They are in quarantine, and replication replaces them with good replicas. If this happens repeatedly, replace the disk."
          runbook_url: docs/run/alerts.md#martletquarantinegrowing

  - name: martlet-background
    rules:
      - alert: MartletReplicationStalled
        expr: |
          time() - (martlet_replication_last_complete_timestamp_seconds > 0) > 86400
          or (martlet_replication_last_complete_timestamp_seconds == 0 and on (instance, job) (process_uptime_seconds > 86400))
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Repair of device {{ $labels.device }} of {{ $labels.instance }} ({{ $labels.space }}) does not complete"
          description: "No pass has reached every peer for a day, so replicas that are missing elsewhere may stay missing. `martlet status` says what replication waits for."
          runbook_url: docs/run/alerts.md#martletreplicationstalled

      - alert: MartletReplicationErrors
        expr: |
          max_over_time(martlet_replication_faults[5m]) > 0
          or martlet_replication_peers_down > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Repair of device {{ $labels.device }} of {{ $labels.instance }} ({{ $labels.space }}) fails"
          description: "Other devices have failed or not answered for an hour. `martlet status` names them and their errors."
          runbook_url: docs/run/alerts.md#martletreplicationerrors

      - alert: MartletReplicationPaused
        expr: |
          martlet_replication_paused == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Repair is paused on {{ $labels.instance }}"
          description: "Somebody paused it more than an hour ago. To continue, run `martlet repair resume`."
          runbook_url: docs/run/alerts.md#martletreplicationpaused

      - alert: MartletDataLost
        expr: |
          increase(martlet_replication_lost_total[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "A damaged object on device {{ $labels.device }} of {{ $labels.instance }} has no other replica"
          description: "No primary has a good replica of an object that was found damaged. The log names it. Look for one on devices that are switched off, and in backups."
          runbook_url: docs/run/alerts.md#martletdatalost

      # A device that is cut off counts its bodies with the few fragments that it sees. The next three
      # alerts leave it out while another device reaches most fragments: that side counts the same bodies.
      - alert: MartletBodiesUnreadable
        expr: |
          sum by (space) (
            martlet_replication_bodies{state="unreadable"}
            unless ignoring (state) (martlet_replication_fragments_reached_ratio < 0.5
              and on (space) martlet_replication_fragments_reached_ratio > 0.5)
          ) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Bodies in {{ $labels.space }} cannot be read"
          description: "{{ $value }} bodies have fewer fragments online than they need. Bring back the disks and machines that are away, and erase none of them."
          runbook_url: docs/run/alerts.md#martletbodiesunreadable

      - alert: MartletBodiesAtRisk
        expr: |
          sum by (space) (
            martlet_replication_bodies{state="critical"}
            unless ignoring (state) (martlet_replication_fragments_reached_ratio < 0.5
              and on (space) martlet_replication_fragments_reached_ratio > 0.5)
          ) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "Bodies in {{ $labels.space }} have no fragment to spare"
          description: "{{ $value }} bodies would be lost with one more disk. Stop no machine, and bring back or replace what has failed."
          runbook_url: docs/run/alerts.md#martletbodiesatrisk

      - alert: MartletBodiesDegraded
        expr: |
          sum by (space) (
            martlet_replication_bodies{state="degraded"}
            unless ignoring (state) (martlet_replication_fragments_reached_ratio < 0.5
              and on (space) martlet_replication_fragments_reached_ratio > 0.5)
          ) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Bodies in {{ $labels.space }} lack fragments"
          description: "{{ $value }} bodies have lacked fragments for an hour. `martlet status` shows how far repair is, and what a further failure would cost."
          runbook_url: docs/run/alerts.md#martletbodiesdegraded

      - alert: MartletHandoffsHeld
        expr: |
          max_over_time(martlet_replication_handoffs_held[5m]) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "device {{ $labels.device }} of {{ $labels.instance }} has records that no primary knows"
          description: "{{ $value }} records are older than the reclaim age, and no primary has them. The device neither hands them over nor deletes them until you decide."
          runbook_url: docs/run/alerts.md#martlethandoffsheld

      - alert: MartletOutboxOld
        expr: |
          martlet_object_outbox_oldest_age_seconds > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Listings lack new objects of device {{ $labels.device }} of {{ $labels.instance }}"
          description: "The oldest change that is not in its listing yet is {{ $value | humanizeDuration }} old. The objects are safe."
          runbook_url: docs/run/alerts.md#martletoutboxold

      - alert: MartletListingRowsGivenUp
        expr: |
          increase(martlet_object_outbox_given_up_total[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} gave up updates of listings"
          description: "No container server accepted them within the reclaim age, so listings may differ from the stored objects."
          runbook_url: docs/run/alerts.md#martletlistingrowsgivenup

      - alert: MartletExpirerBehind
        expr: |
          max_over_time(martlet_service_errors{service!="mirror queues"}[3h]) > 0
          or (time() - (martlet_service_last_pass_timestamp_seconds > 0) > martlet_service_interval_seconds * 2 + 86400
            unless increase(martlet_service_done_total{service="transitions"}[6h]) > 0)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.service }} of {{ $labels.instance }} makes no progress"
          description: "Its passes have had errors for an hour, or it has not finished one for a day. `martlet status` shows the last error."
          runbook_url: docs/run/alerts.md#martletexpirerbehind

      - alert: MartletRingVersionsDiffer
        expr: |
          count by (ring) (count_values by (ring) ("version", martlet_ring_version)) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Servers have different versions of the ring {{ $labels.ring }}"
          description: "Servers use {{ $value }} versions. `martlet ring show` shows which servers have an old one, and `martlet ring push` sends the newest to all."
          runbook_url: docs/run/alerts.md#martletringversionsdiffer

  - name: martlet-clients
    rules:
      - alert: MartletServerErrors
        expr: |
          sum by (instance) (rate(martlet_http_requests_total{server=~"proxy|s3",code=~"5..",code!="501"}[5m])) / sum by (instance) (rate(martlet_http_requests_total{server=~"proxy|s3"}[5m])) > 0.01 and sum by (instance) (rate(martlet_http_requests_total{server=~"proxy|s3",code=~"5..",code!="501"}[5m])) > 0.1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Requests to {{ $labels.instance }} fail"
          description: "{{ $value | humanizePercentage }} of the clients' requests get an answer of 500 or above, other than 501."
          runbook_url: docs/run/alerts.md#martletservererrors

      - alert: MartletSlowReads
        expr: |
          histogram_quantile(0.99, sum by (instance, le) (rate(martlet_http_first_byte_seconds_bucket{server=~"proxy|s3",verb="GET",resource="object"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Reads are slow at {{ $labels.instance }}"
          description: "One GET of an object in a hundred waits more than a second for its first byte."
          runbook_url: docs/run/alerts.md#martletslowreads

      - alert: MartletSlowWrites
        expr: |
          histogram_quantile(0.99, sum by (instance, le) (rate(martlet_http_request_duration_seconds_bucket{server=~"proxy|s3",verb="PUT",resource="object",status="2xx"}[5m]))) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Writes are slow at {{ $labels.instance }}"
          description: "The 99th percentile of object PUT latency is above ten seconds. This is normal for large uploads from slow clients."
          runbook_url: docs/run/alerts.md#martletslowwrites

      - alert: MartletDevicesErrorLimited
        expr: |
          martlet_proxy_error_limited_devices > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} avoids devices"
          description: "{{ $value }} devices have failed recently, so the proxy asks them last. Its log says which ones and why."
          runbook_url: docs/run/alerts.md#martletdeviceserrorlimited

      - alert: MartletNoMajority
        expr: |
          sum by (instance, result) (increase(martlet_proxy_without_majority_total[5m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} finds no majority for some names"
          description: "Most primaries of these names do not answer or have no vote. The requests were {{ $labels.result }}."
          runbook_url: docs/run/alerts.md#martletnomajority

      - alert: MartletKeyProblem
        expr: |
          martlet_proxy_key_problems > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use an encryption key"
          description: "A key manager is away or sealed, or a key is lost. martlet status names the problem."
          runbook_url: docs/run/alerts.md#martletkeyproblem

      - alert: MartletConnectionsNearLimit
        expr: |
          martlet_http_connections / martlet_http_connections_max > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is close to its limit of connections"
          description: "{{ $value | humanizePercentage }} of max_connections are open. Clients beyond the limit get 503."
          runbook_url: docs/run/alerts.md#martletconnectionsnearlimit

      - alert: MartletAuthFailures
        expr: |
          sum by (instance) (rate(martlet_proxy_auth_failures_total[5m])) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Many log-ins fail at {{ $labels.instance }}"
          description: "{{ $value | humanize }} wrong keys or tokens a second: somebody is guessing, or a client has an old key."
          runbook_url: docs/run/alerts.md#martletauthfailures

      - alert: MartletAuditLogFailing
        expr: |
          martlet_audit_log_failing > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The audit log of {{ $labels.instance }} does not reach its {{ $labels.sink }}"
          description: "Entries wait in memory. They are lost when the queue is full or the process stops."
          runbook_url: docs/run/alerts.md#martletauditlogfailing

      - alert: MartletAuditEntriesLost
        expr: |
          increase(martlet_audit_log_lost_total[15m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost entries of its audit log"
          description: "{{ $value | humanize }} entries of the kind {{ $labels.kind }} have not reached the {{ $labels.sink }}."
          runbook_url: docs/run/alerts.md#martletauditentrieslost

      - alert: MartletMirrorBacklog
        expr: |
          max by (job, remote) (martlet_mirror_oldest_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Changes wait for the remote {{ $labels.remote }}"
          description: "The oldest has waited for {{ $value | humanizeDuration }}. They would be lost with this site."
          runbook_url: docs/run/alerts.md#martletmirrorbacklog

      - alert: MartletMirrorStopped
        expr: |
          max by (job, state) (martlet_proxy_mirrors{state=~"stuck|broken"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Mirrors are {{ $labels.state }}"
          description: "{{ $value }} destinations may lack changes that no backlog shows."
          runbook_url: docs/run/alerts.md#martletmirrorstopped

      - alert: MartletBucketNearQuota
        expr: |
          max by (job, account, bucket) (martlet_bucket_used_bytes / (martlet_bucket_quota_bytes > 0)) > 0.9
          or max by (job, account, bucket) (martlet_bucket_used_objects / (martlet_bucket_quota_objects > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The bucket {{ $labels.bucket }} of {{ $labels.account }} is near its quota"
          description: "It uses {{ $value | humanizePercentage }} of it. Writes that do not fit are refused."
          runbook_url: docs/run/alerts.md#martletbucketnearquota

      - alert: MartletBucketsLeftOut
        expr: |
          martlet_buckets_left_out{near_quota="true"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has too many buckets near their quota to show them all"
          description: "{{ $value }} of them have no metrics, and so no alert."
          runbook_url: docs/run/alerts.md#martletbucketsleftout
