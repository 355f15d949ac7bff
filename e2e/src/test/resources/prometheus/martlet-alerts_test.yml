# What makes each alert fire, and what does not: `promtool test rules martlet-alerts*_test.yml`.
# Each test looks at all alerts, so that one which fires beside the one that is meant is found.

rule_files:
  - ../../../../../etc/prometheus/martlet-alerts.yml

evaluation_interval: 1m

tests:
  - name: MartletServerDown fires
    interval: 1m
    input_series:
      - series: 'up{job="martlet-storage",instance="s1"}'
        values: '1 0x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - labels: '{alertname="MartletServerDown"}'
            value: 1
  - name: MartletServerDown is silent
    interval: 1m
    input_series:
      - series: 'up{job="martlet-storage",instance="s1"}'
        values: '1x10'
      - series: 'up{job="other",instance="x"}'
        values: '0x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: MartletServerRestarts fires
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{job="martlet-storage",instance="s1"}'
        values: '0+1x4 4x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - labels: '{alertname="MartletServerRestarts"}'
            value: 1
  - name: MartletServerRestarts is silent
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{job="martlet-storage",instance="s1"}'
        values: '0+1x2 2x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: MartletClockSkew fires
    interval: 1m
    input_series:
      - series: 'martlet_clock_seconds{job="martlet-storage",instance="s1"}'
        values: '3+60x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletClockSkew"}'
            value: 1
  - name: MartletClockSkew is silent
    interval: 1m
    input_series:
      - series: 'martlet_clock_seconds{job="martlet-storage",instance="s1"}'
        values: '1+60x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletCertificateEnds fires
    interval: 1m
    input_series:
      - series: 'martlet_tls_certificate_end_timestamp_seconds{job="martlet-storage",instance="s1"}'
        values: '600000x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletCertificateEnds"}'
            value: 1
  - name: MartletCertificateEnds is silent
    interval: 1m
    input_series:
      - series: 'martlet_tls_certificate_end_timestamp_seconds{job="martlet-storage",instance="s1"}'
        values: '700000x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletFileDescriptorsLow fires
    interval: 1m
    input_series:
      - series: 'process_files_open_files{job="martlet-storage",instance="s1"}'
        values: '81x20'
      - series: 'process_files_max_files{job="martlet-storage",instance="s1"}'
        values: '100x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletFileDescriptorsLow"}'
            value: 1
  - name: MartletFileDescriptorsLow is silent
    interval: 1m
    input_series:
      - series: 'process_files_open_files{job="martlet-storage",instance="s1"}'
        values: '80x20'
      - series: 'process_files_max_files{job="martlet-storage",instance="s1"}'
        values: '100x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletHeapLow fires
    interval: 1m
    input_series:
      - series: 'jvm_memory_usage_after_gc{job="martlet-storage",instance="s1",area="heap",pool="long-lived"}'
        values: '0.95x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="MartletHeapLow"}'
            value: 1
  - name: MartletHeapLow is silent
    interval: 1m
    input_series:
      - series: 'jvm_memory_usage_after_gc{job="martlet-storage",instance="s1",area="heap",pool="long-lived"}'
        values: '0.9x20'
      - series: 'jvm_gc_overhead{job="martlet-storage",instance="s1"}'
        values: '0.1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: MartletHeapLow fires while collections take the time
    interval: 1m
    input_series:
      - series: 'jvm_gc_overhead{job="martlet-storage",instance="s1"}'
        values: '0.3x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="MartletHeapLow"}'
            value: 1
  - name: MartletDeviceOffline fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="offline"}'
        values: '1x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceOffline"}'
            value: 1
  - name: MartletDeviceOffline is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="offline"}'
        values: '0x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: MartletDeviceOffline fires for listings
    interval: 1m
    input_series:
      - series: 'martlet_listing_device_state{job="martlet-storage",instance="s1",device="d1",state="offline"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceOffline"}'
            value: 1
  - name: MartletDeviceHung fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="hung"}'
        values: '1x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceHung"}'
            value: 1
  - name: MartletDeviceHung is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="hung"}'
        values: '0x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: MartletDeviceHung fires for listings
    interval: 1m
    input_series:
      - series: 'martlet_listing_device_state{job="martlet-storage",instance="s1",device="d1",state="unavailable"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceHung"}'
            value: 1
  - name: MartletDeviceRefused fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="refused"}'
        values: '1x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceRefused"}'
            value: 1
  - name: MartletDeviceRefused is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="refused"}'
        values: '0x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: MartletDeviceRefused fires for listings
    interval: 1m
    input_series:
      - series: 'martlet_listing_device_state{job="martlet-storage",instance="s1",device="d1",state="refused"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceRefused"}'
            value: 1
  - name: MartletDeviceFull fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="full"}'
        values: '1x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceFull"}'
            value: 1
  - name: MartletDeviceFull is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="full"}'
        values: '0x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: MartletDeviceLowSpace fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="low_space"}'
        values: '1x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="MartletDeviceLowSpace"}'
            value: 1
  - name: MartletDeviceLowSpace is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="low_space"}'
        values: '0x20'
      - series: 'martlet_object_device_state{job="martlet-storage",instance="s1",device="d1",state="online"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: MartletDeviceErrors fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_faults_total{job="martlet-storage",instance="s1",device="d1",operation="read",kind="failed"}'
        values: '0x10 1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletDeviceErrors"}'
            value: 1
  - name: MartletDeviceErrors is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_faults_total{job="martlet-storage",instance="s1",device="d1",operation="read",kind="failed"}'
        values: '1x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletDeviceSlow fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="0.2"}'
        values: '0+50x40'
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="1.0"}'
        values: '0+60x40'
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletDeviceSlow"}'
            value: 1
  - name: MartletDeviceSlow is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="0.2"}'
        values: '0+100x40'
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="1.0"}'
        values: '0+100x40'
      - series: 'martlet_object_device_call_duration_seconds_bucket{job="martlet-storage",instance="s1",device="d1",operation="sync",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletDeviceQueueLong fires
    interval: 1m
    input_series:
      - series: 'martlet_object_lane_waiting{job="martlet-storage",instance="s1",device="d1"}'
        values: '101x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletDeviceQueueLong"}'
            value: 1
  - name: MartletDeviceQueueLong is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_lane_waiting{job="martlet-storage",instance="s1",device="d1"}'
        values: '100x20'
      - series: 'martlet_listing_lane_waiting{job="martlet-storage",instance="s1",device="d1",for="clients"}'
        values: '100x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletDeviceQueueLong fires for listings
    interval: 1m
    input_series:
      - series: 'martlet_listing_lane_waiting{job="martlet-storage",instance="s1",device="d1",for="clients"}'
        values: '101x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletDeviceQueueLong"}'
            value: 1
  - name: MartletCompactionBlocked fires
    interval: 1m
    input_series:
      - series: 'martlet_object_compaction_failed{job="martlet-storage",instance="s1",device="d1"}'
        values: '1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - labels: '{alertname="MartletCompactionBlocked"}'
            value: 1
  - name: MartletCompactionBlocked is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_compaction_failed{job="martlet-storage",instance="s1",device="d1"}'
        values: '0x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: []
  - name: MartletQuarantineGrowing fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_quarantined_total{job="martlet-storage",instance="s1",device="d1"}'
        values: '0x10 1x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - labels: '{alertname="MartletQuarantineGrowing"}'
            value: 1
  - name: MartletQuarantineGrowing is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_quarantined_total{job="martlet-storage",instance="s1",device="d1"}'
        values: '3x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: MartletReplicationErrors fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_faults{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0 2 0'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletReplicationErrors"}'
            value: 1
  - name: MartletReplicationErrors fires for a peer that is away
    interval: 1m
    input_series:
      - series: 'martlet_replication_faults{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '1 0x80'
      - series: 'martlet_replication_peers_down{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '1x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletReplicationErrors"}'
            value: 1
  - name: MartletReplicationErrors is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_faults{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '2x30 0x5 2x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: MartletReplicationPaused fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_paused{job="martlet-storage",instance="s1"}'
        values: '1x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletReplicationPaused"}'
            value: 1
  - name: MartletReplicationPaused is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_paused{job="martlet-storage",instance="s1"}'
        values: '1x30 0x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: MartletDataLost fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_lost_total{job="martlet-storage",instance="s1",device="d1"}'
        values: '0x10 1x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - labels: '{alertname="MartletDataLost"}'
            value: 1
  - name: MartletDataLost is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_lost_total{job="martlet-storage",instance="s1",device="d1"}'
        values: '1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: MartletBodiesUnreadable fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="unreadable"}'
        values: '2x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{alertname="MartletBodiesUnreadable"}'
            value: 1
  - name: MartletBodiesUnreadable is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="unreadable"}'
        values: '0x7 2x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: the count of a machine that is cut off gives way to that of the others
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="degraded"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s1",device="d1",space="fragments"}'
        values: '0.83x70'
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s2",device="d1",space="fragments",state="unreadable"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s2",device="d1",space="fragments"}'
        values: '0.17x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletBodiesDegraded"}'
            value: 1
  - name: a minority raises no lesser alert either
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="whole"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s1",device="d1",space="fragments"}'
        values: '1x70'
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s2",device="d1",space="fragments",state="critical"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s2",device="d1",space="fragments"}'
        values: '0.4x70'
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s3",device="d1",space="fragments",state="degraded"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s3",device="d1",space="fragments"}'
        values: '0.4x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: bodies are unreadable if no device reaches most others
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="unreadable"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s1",device="d1",space="fragments"}'
        values: '0.33x70'
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s2",device="d1",space="fragments",state="whole"}'
        values: '0x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s2",device="d1",space="fragments"}'
        values: '0.5x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletBodiesUnreadable"}'
            value: 1
  - name: bodies that the majority cannot read are unreadable beside a cut
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="unreadable"}'
        values: '2x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s1",device="d1",space="fragments"}'
        values: '0.75x70'
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s2",device="d1",space="fragments",state="unreadable"}'
        values: '9x70'
      - series: 'martlet_replication_fragments_reached_ratio{job="martlet-storage",instance="s2",device="d1",space="fragments"}'
        values: '0.17x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletBodiesUnreadable"}'
            value: 1
  - name: MartletBodiesAtRisk fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="critical"}'
        values: '2x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletBodiesAtRisk"}'
            value: 1
  - name: MartletBodiesAtRisk is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="critical"}'
        values: '0x7 2x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletBodiesDegraded fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="degraded"}'
        values: '2x65'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletBodiesDegraded"}'
            value: 1
  - name: MartletBodiesDegraded is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_bodies{job="martlet-storage",instance="s1",device="d1",space="fragments",state="degraded"}'
        values: '0x7 2x65'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: MartletHandoffsHeld fires
    interval: 1m
    input_series:
      - series: 'martlet_replication_handoffs_held{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '1x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - labels: '{alertname="MartletHandoffsHeld"}'
            value: 1
  - name: MartletHandoffsHeld is silent
    interval: 1m
    input_series:
      - series: 'martlet_replication_handoffs_held{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '0x80'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: MartletOutboxOld fires
    interval: 1m
    input_series:
      - series: 'martlet_object_outbox_oldest_age_seconds{job="martlet-storage",instance="s1",device="d1"}'
        values: '901x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{alertname="MartletOutboxOld"}'
            value: 1
  - name: MartletOutboxOld is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_outbox_oldest_age_seconds{job="martlet-storage",instance="s1",device="d1"}'
        values: '900x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: MartletListingRowsGivenUp fires
    interval: 1m
    input_series:
      - series: 'martlet_object_outbox_given_up_total{job="martlet-storage",instance="s1"}'
        values: '0x10 1x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - labels: '{alertname="MartletListingRowsGivenUp"}'
            value: 1
  - name: MartletListingRowsGivenUp is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_outbox_given_up_total{job="martlet-storage",instance="s1"}'
        values: '5x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: MartletExpirerBehind fires while there are errors
    interval: 1m
    input_series:
      - series: 'martlet_service_errors{job="martlet-storage",instance="s1",service="expirer"}'
        values: '1x90'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - labels: '{alertname="MartletExpirerBehind"}'
            value: 1
  - name: MartletRingVersionsDiffer fires
    interval: 1m
    input_series:
      - series: 'martlet_ring_version{job="martlet-storage",instance="s1",ring="object"}'
        values: '3x30'
      - series: 'martlet_ring_version{job="martlet-storage",instance="s2",ring="object"}'
        values: '4x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletRingVersionsDiffer"}'
            value: 1
  - name: MartletRingVersionsDiffer is silent
    interval: 1m
    input_series:
      - series: 'martlet_ring_version{job="martlet-storage",instance="s1",ring="object"}'
        values: '3x10 4x30'
      - series: 'martlet_ring_version{job="martlet-storage",instance="s2",ring="object"}'
        values: '4x40'
      - series: 'martlet_ring_version{job="martlet-storage",instance="s1",ring="account"}'
        values: '9x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletServerErrors fires
    interval: 1m
    input_series:
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="200"}'
        values: '0+600x40'
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="503"}'
        values: '0+12x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - labels: '{alertname="MartletServerErrors"}'
            value: 1
  - name: MartletServerErrors is silent
    interval: 1m
    input_series:
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="200"}'
        values: '0+600x40'
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="503"}'
        values: '0+5x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: MartletServerErrors is silent while hardly anybody asks
    interval: 1m
    input_series:
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="200"}'
        values: '0+1x40'
      - series: 'martlet_http_requests_total{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",code="503"}'
        values: '0+1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: MartletSlowReads fires
    interval: 1m
    input_series:
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="1.0"}'
        values: '0+90x40'
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="2.0"}'
        values: '0+100x40'
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletSlowReads"}'
            value: 1
  - name: MartletSlowReads is silent
    interval: 1m
    input_series:
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="0.5"}'
        values: '0+100x40'
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="1.0"}'
        values: '0+100x40'
      - series: 'martlet_http_first_byte_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="GET",resource="object",policy="0",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletSlowWrites fires
    interval: 1m
    input_series:
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="10.0"}'
        values: '0+90x40'
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="60.0"}'
        values: '0+100x40'
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletSlowWrites"}'
            value: 1
  - name: MartletSlowWrites is silent
    interval: 1m
    input_series:
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="5.0"}'
        values: '0+100x40'
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="10.0"}'
        values: '0+100x40'
      - series: 'martlet_http_request_duration_seconds_bucket{job="martlet-proxy",instance="p1",server="proxy",verb="PUT",resource="object",policy="0",status="2xx",le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletDevicesErrorLimited fires
    interval: 1m
    input_series:
      - series: 'martlet_proxy_error_limited_devices{job="martlet-proxy",instance="p1"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletDevicesErrorLimited"}'
            value: 1
  - name: MartletDevicesErrorLimited is silent
    interval: 1m
    input_series:
      - series: 'martlet_proxy_error_limited_devices{job="martlet-proxy",instance="p1"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletNoMajority fires
    interval: 1m
    input_series:
      - series: 'martlet_proxy_without_majority_total{job="martlet-proxy",instance="p1",work="read",result="refused"}'
        values: '0+1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletNoMajority"}'
            value: 1
  - name: MartletNoMajority is silent
    interval: 1m
    input_series:
      - series: 'martlet_proxy_without_majority_total{job="martlet-proxy",instance="p1",work="read",result="refused"}'
        values: '7x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletKeyProblem fires
    interval: 1m
    input_series:
      - series: 'martlet_proxy_key_problems{job="martlet-proxy",instance="p1"}'
        values: '1x5'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="MartletKeyProblem"}'
            value: 1
  - name: MartletKeyProblem is silent
    interval: 1m
    input_series:
      - series: 'martlet_proxy_key_problems{job="martlet-proxy",instance="p1"}'
        values: '0 0 0 1 0'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: MartletConnectionsNearLimit fires
    interval: 1m
    input_series:
      - series: 'martlet_http_connections{job="martlet-proxy",instance="p1",server="proxy"}'
        values: '2000x20'
      - series: 'martlet_http_connections_max{job="martlet-proxy",instance="p1",server="proxy"}'
        values: '2048x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="MartletConnectionsNearLimit"}'
            value: 1
  - name: MartletConnectionsNearLimit is silent
    interval: 1m
    input_series:
      - series: 'martlet_http_connections{job="martlet-proxy",instance="p1",server="proxy"}'
        values: '1800x20'
      - series: 'martlet_http_connections_max{job="martlet-proxy",instance="p1",server="proxy"}'
        values: '2048x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []
  - name: MartletAuditLogFailing fires
    interval: 1m
    input_series:
      - series: 'martlet_audit_log_failing{job="martlet-proxy",instance="p1",sink="files"}'
        values: '1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletAuditLogFailing"}'
            value: 1
  - name: MartletAuditLogFailing is silent
    interval: 1m
    input_series:
      - series: 'martlet_audit_log_failing{job="martlet-proxy",instance="p1",sink="files"}'
        values: '0x17 1 1 1 0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletAuditEntriesLost fires
    interval: 1m
    input_series:
      - series: 'martlet_audit_log_lost_total{kind="change",job="martlet-proxy",instance="p1",sink="files"}'
        values: '0x10 3x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletAuditEntriesLost"}'
            value: 1
  - name: MartletAuditEntriesLost is silent
    interval: 1m
    input_series:
      - series: 'martlet_audit_log_lost_total{kind="change",job="martlet-proxy",instance="p1",sink="files"}'
        values: '3x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletAuthFailures fires
    interval: 1m
    input_series:
      - series: 'martlet_proxy_auth_failures_total{job="martlet-proxy",instance="p1",kind="key"}'
        values: '0+660x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletAuthFailures"}'
            value: 1
  - name: MartletAuthFailures is silent
    interval: 1m
    input_series:
      - series: 'martlet_proxy_auth_failures_total{job="martlet-proxy",instance="p1",kind="key"}'
        values: '0+540x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletBucketNearQuota fires
    interval: 1m
    input_series:
      - series: 'martlet_bucket_used_bytes{job="martlet-node",instance="n1",account="AUTH_a",bucket="a"}'
        values: '91x40'
      - series: 'martlet_bucket_quota_bytes{job="martlet-node",instance="n1",account="AUTH_a",bucket="a"}'
        values: '100x40'
      - series: 'martlet_bucket_used_bytes{job="martlet-node",instance="n2",account="AUTH_a",bucket="a"}'
        values: '92x40'
      - series: 'martlet_bucket_quota_bytes{job="martlet-node",instance="n2",account="AUTH_a",bucket="a"}'
        values: '100x40'
      - series: 'martlet_bucket_used_objects{job="martlet-node",instance="n1",account="AUTH_a",bucket="b"}'
        values: '5x40'
      - series: 'martlet_bucket_quota_objects{job="martlet-node",instance="n1",account="AUTH_a",bucket="b"}'
        values: '5x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletBucketNearQuota"}'
            value: 2
  - name: MartletBucketNearQuota is silent
    interval: 1m
    input_series:
      - series: 'martlet_bucket_used_bytes{job="martlet-node",instance="n1",account="AUTH_a",bucket="a"}'
        values: '89x40'
      - series: 'martlet_bucket_quota_bytes{job="martlet-node",instance="n1",account="AUTH_a",bucket="a"}'
        values: '100x40'
      - series: 'martlet_bucket_used_objects{job="martlet-node",instance="n1",account="AUTH_a",bucket="closed"}'
        values: '5x40'
      - series: 'martlet_bucket_quota_objects{job="martlet-node",instance="n1",account="AUTH_a",bucket="closed"}'
        values: '0x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: MartletMirrorBacklog fires
    interval: 1m
    input_series:
      - series: 'martlet_mirror_oldest_age_seconds{job="martlet-node",instance="n1",remote="far"}'
        values: '0+60x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - labels: '{alertname="MartletMirrorBacklog"}'
            value: 1
  - name: MartletMirrorBacklog is silent
    interval: 1m
    input_series:
      - series: 'martlet_mirror_oldest_age_seconds{job="martlet-node",instance="n1",remote="far"}'
        values: '60x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
  - name: MartletMirrorStopped fires
    interval: 1m
    input_series:
      - series: 'martlet_proxy_mirrors{job="martlet-proxy",instance="p1",state="stuck"}'
        values: '1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - labels: '{alertname="MartletMirrorStopped"}'
            value: 1
  - name: MartletMirrorStopped is silent
    interval: 1m
    input_series:
      - series: 'martlet_proxy_mirrors{job="martlet-proxy",instance="p1",state="catching_up"}'
        values: '1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
  - name: MartletBucketsLeftOut fires
    interval: 1m
    input_series:
      - series: 'martlet_buckets_left_out{job="martlet-node",instance="n1",near_quota="true"}'
        values: '3x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MartletBucketsLeftOut"}'
            value: 1
  - name: MartletBucketsLeftOut is silent
    interval: 1m
    input_series:
      - series: 'martlet_buckets_left_out{job="martlet-node",instance="n1",near_quota="false"}'
        values: '3x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
