# As martlet-alerts_test.yml, for alerts that take hours: the rules are looked at less often, which is what takes time.

rule_files:
  - ../../../../../etc/prometheus/martlet-alerts.yml

evaluation_interval: 10m

tests:
  - name: MartletDeviceFillingUp fires
    interval: 1m
    input_series:
      - series: 'martlet_object_device_free_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '99x400'
      - series: 'martlet_object_device_size_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '1000x400'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h40m
        exp_samples:
          - labels: '{alertname="MartletDeviceFillingUp"}'
            value: 1
  - name: MartletDeviceFillingUp is silent
    interval: 1m
    input_series:
      - series: 'martlet_object_device_free_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '101x400'
      - series: 'martlet_object_device_size_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '1000x400'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h40m
        exp_samples: []
  - name: MartletDeviceFillingUp fires when it will be full in days
    interval: 1m
    input_series:
      - series: 'martlet_object_device_free_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '600-1x400'
      - series: 'martlet_object_device_size_bytes{job="martlet-storage",instance="s1",device="d1"}'
        values: '1000x400'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h40m
        exp_samples:
          - labels: '{alertname="MartletDeviceFillingUp"}'
            value: 1
  - name: MartletReplicationStalled fires
    interval: 4m
    input_series:
      - series: 'martlet_replication_last_complete_timestamp_seconds{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '600x420'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - labels: '{alertname="MartletReplicationStalled"}'
            value: 1
  - name: MartletReplicationStalled is silent
    interval: 4m
    input_series:
      - series: 'martlet_replication_last_complete_timestamp_seconds{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '0+240x420'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples: []
  - name: MartletReplicationStalled fires where no pass was ever complete
    interval: 4m
    input_series:
      - series: 'martlet_replication_last_complete_timestamp_seconds{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '0x420'
      - series: 'process_uptime_seconds{job="martlet-storage",instance="s1"}'
        values: '0+240x420'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - labels: '{alertname="MartletReplicationStalled"}'
            value: 1
  - name: MartletReplicationStalled is silent after a start
    interval: 4m
    input_series:
      - series: 'martlet_replication_last_complete_timestamp_seconds{job="martlet-storage",instance="s1",device="d1",space="object"}'
        values: '0x420'
      - series: 'process_uptime_seconds{job="martlet-storage",instance="s1"}'
        values: '0+240x420'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10h
        exp_samples: []
  - name: MartletExpirerBehind fires
    interval: 4m
    input_series:
      - series: 'martlet_service_errors{job="martlet-storage",instance="s1",service="expirer"}'
        values: '0x420'
      - series: 'martlet_service_last_pass_timestamp_seconds{job="martlet-storage",instance="s1",service="expirer"}'
        values: '600x420'
      - series: 'martlet_service_interval_seconds{job="martlet-storage",instance="s1",service="expirer"}'
        values: '60x400'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h30m
        exp_samples:
          - labels: '{alertname="MartletExpirerBehind"}'
            value: 1
  - name: MartletExpirerBehind is silent
    interval: 4m
    input_series:
      - series: 'martlet_service_errors{job="martlet-storage",instance="s1",service="expirer"}'
        values: '0x420'
      - series: 'martlet_service_last_pass_timestamp_seconds{job="martlet-storage",instance="s1",service="expirer"}'
        values: '0+240x420'
      - series: 'martlet_service_interval_seconds{job="martlet-storage",instance="s1",service="expirer"}'
        values: '60x400'
      - series: 'martlet_service_last_pass_timestamp_seconds{job="martlet-storage",instance="s1",service="transitions"}'
        values: '600x420'
      - series: 'martlet_service_interval_seconds{job="martlet-storage",instance="s1",service="transitions"}'
        values: '60x400'
      - series: 'martlet_service_done_total{job="martlet-storage",instance="s1",service="transitions"}'
        values: '0+1x420'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h30m
        exp_samples: []
