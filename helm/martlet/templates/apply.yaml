{{- $name := include "martlet.name" . }}
{{- $first := printf "%s-0.%s" $name (include "martlet.domain" .) }}
{{- $secrets := dict }}
{{- $users := list }}
{{- range .Values.users }}
{{- $user := omit . "existingSecret" }}
{{- with .existingSecret }}
{{- $_ := set $secrets . true }}
{{- $_ = set $user "key_file" (printf "/secrets/%s/KEY" .) }}
{{- end }}
{{- $users = append $users $user }}
{{- end }}
{{- $keys := list }}
{{- range .Values.keys }}
{{- $_ := set $secrets .existingSecret true }}
{{- $files := dict "id_file" (printf "/secrets/%s/AWS_ACCESS_KEY_ID" .existingSecret) "secret_file" (printf "/secrets/%s/AWS_SECRET_ACCESS_KEY" .existingSecret) }}
{{- $keys = append $keys (merge $files (omit . "existingSecret")) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-declared
  labels: {{- include "martlet.labels" . | nindent 4 }}
data:
  # The first pod reads it when it starts.
  replicas: {{ int .Values.replicas | quote }}
  declared.json: |
    {{- dict "user" $users "key" $keys "bucket" .Values.buckets "account" .Values.accounts | toPrettyJson | nindent 4 }}
---
# Makes what is declared, and brings the data to new pods. It reads the cluster's secret from the home of the first pod, so
# it needs no rights in Kubernetes. A Job cannot change: each upgrade makes one with a new name. It is not a hook, because
# moving data may take hours.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-apply-{{ list .Values .Chart.Version .Chart.AppVersion .Release.Revision | toJson | sha256sum | trunc 8 }}
  labels: {{- include "martlet.labels" . | nindent 4 }}
spec:
  backoffLimit: 4
  template:
    metadata:
      labels:
        {{- include "martlet.labels" . | nindent 8 }}
        app.kubernetes.io/component: apply
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      automountServiceAccountToken: false
      {{- include "martlet.pod" . | nindent 6 }}
      restartPolicy: Never
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  statefulset.kubernetes.io/pod-name: {{ $name }}-0
      containers:
        - name: apply
          {{- include "martlet.container" . | nindent 10 }}
          command:
            - bash
            - -ec
            - |
              # The first pod cannot move to another node while this one has its volume.
              await_first() {
                for _ in {1..100}; do
                  timeout 2 bash -c ': </dev/tcp/{{ $first }}/8080' 2>/dev/null && return
                  sleep 2
                done
                echo "{{ $name }}-0 does not answer" >&2
                exit 1
              }
              await_first
              declared=0
              {{- if or $users $keys .Values.buckets .Values.accounts }}
              # A mistake in these values must not keep objects from getting their replicas.
              martlet apply /declared/declared.json --wait "5 min" || declared=$?
              {{- end }}
              until martlet cluster apply --yes --machines {{ .Values.replicas }} --timeout 600; do
                sleep 10
                await_first
              done
              [ $declared = 0 ] || echo "The users, keys and buckets were not applied: see the beginning of this log." >&2
              exit $declared
          env:
            {{- include "martlet.env" . | nindent 12 }}
            - {name: MARTLET_HEAP, value: 256Mi}
            - {name: ST_AUTH, value: "https://{{ $first }}:8080/auth/v1.0"}
            - {name: OS_CACERT, value: /var/lib/martlet/tls/ca.pem}
          resources:
            requests: {memory: 256Mi, cpu: 50m}
            limits: {memory: 640Mi}
          volumeMounts:
            - {name: home, mountPath: /var/lib/martlet}
            - {name: declared, mountPath: /declared, readOnly: true}
            {{- range $index, $secret := keys $secrets | sortAlpha }}
            - {name: secret-{{ $index }}, mountPath: /secrets/{{ $secret }}, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: home, persistentVolumeClaim: {claimName: home-{{ $name }}-0}}
        - {name: declared, configMap: {name: {{ $name }}-declared}}
        {{- range $index, $secret := keys $secrets | sortAlpha }}
        - {name: secret-{{ $index }}, secret: {secretName: {{ quote $secret }}}}
        {{- end }}
        - {name: tmp, emptyDir: {}}
