{{- $name := include "martlet.name" . }}
{{- $domain := include "martlet.domain" . }}
{{- $service := printf "%s.%s" $name .Release.Namespace }}
{{- $disks := untilStep 1 (int (add1 .Values.disks.count)) 1 }}
{{- $stopWait := int .Values.stopWaitSeconds }}
{{- $places := dict "zone" (.Values.zones | default dict) "region" (.Values.regions | default dict) }}
{{- $fast := .Values.fast | default dict }}
{{- $ownPods := dict "matchLabels" (include "martlet.serverLabels" . | fromYaml) }}
# The pods' template does not depend on "replicas" or on what is declared: changing these restarts no pod.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "martlet.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-pods
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "martlet.serverLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "martlet.serverLabels" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      automountServiceAccountToken: {{ .Values.mountServiceAccountToken | default false }}
      {{- include "martlet.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ add $stopWait 120 }}
      {{- $affinity := deepCopy (.Values.affinity | default dict) }}
      {{- if .Values.onePodPerNode }}
      {{- $apart := $affinity.podAntiAffinity | default dict }}
      {{- $terms := $apart.requiredDuringSchedulingIgnoredDuringExecution | default list }}
      {{- $terms = append $terms (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $ownPods) }}
      {{- $_ := set $affinity "podAntiAffinity" (set $apart "requiredDuringSchedulingIgnoredDuringExecution" $terms) }}
      {{- end }}
      {{- with $affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ toJson (hasKey . "labelSelector" | ternary . (set (deepCopy .) "labelSelector" $ownPods)) }}
        {{- end }}
      {{- end }}
      containers:
        - name: martlet
          {{- include "martlet.container" . | nindent 10 }}
          command:
            - bash
            - -c
            - |
              {{- range $kind, $from := $places }}
              {{- if $from.ofPods }}
              {{ $kind }}s=({{ join " " $from.ofPods }})
              set -- "$@" "--{{ $kind }}={{ printf "${%ss[${POD##*-}]}" $kind }}"
              {{- else if $from.label }}
              set -- "$@" "--{{ $kind }}={{ printf "${%s" (upper $kind) }}:?the pod has no label {{ $from.label }}: see Zones in docs/run/kubernetes.md}"
              {{- end }}
              {{- end }}
              if [ "$POD" = {{ $name }}-0 ]; then
                export MARTLET_ACCESS_KEY_FILE=/secret/AWS_ACCESS_KEY_ID MARTLET_SECRET_KEY_FILE=/secret/AWS_SECRET_ACCESS_KEY
                # A lone pod has nobody to wait for, unless the StatefulSet was scaled without Helm.
                if [ "$REPLICAS" -gt 1 ] || getent hosts {{ $name }}-1.{{ $domain }} >/dev/null; then
                  for ((pod = 1; pod < REPLICAS || pod < 3; pod++)); do
                    set -- "$@" "--or-join={{ $name }}-$pod.{{ $domain }}"
                  done
                fi
                exec martlet cluster init {{ if .Values.acceptPlain }}--accept-plain {{ end }}"$@"
              fi
              exec martlet cluster join {{ $name }}-0.{{ $domain }},{{ $name }}-1.{{ $domain }},{{ $name }}-2.{{ $domain }} "$@"
            - start
          args:
            - --serve
            - --address=$(POD).{{ $domain }}
            {{- range concat (list $name $service (printf "%s.svc" $service) (printf "%s.svc.%s" $service .Values.clusterDomain) (printf "%s-console" $name)) .Values.names }}
            - {{ printf "--name=%s" . | quote }}
            {{- end }}
            {{- range $disks }}
            - --disk=/srv/martlet/d{{ . }}
            {{- end }}
            {{- if $fast.size }}
            - {{ $fast.drain | default false | ternary "--no-fast" "--fast=/mnt/fast" }}
            {{- end }}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: REPLICAS, valueFrom: {configMapKeyRef: {name: {{ $name }}-declared, key: replicas}}}
            {{- range $kind, $from := $places }}
            {{- with $from.label }}
            - {name: {{ upper $kind }}, valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ . }}']"}}}
            {{- end }}
            {{- end }}
            {{- include "martlet.env" . | nindent 12 }}
            - {name: MARTLET_MEMORY, value: {{ include "martlet.memory" . }}}
            - {name: MARTLET_JOIN_SECRET_FILE, value: /secret/JOIN_SECRET}
            - {name: MARTLET_PROXY_SERVER__METRICS__BIND_IP, value: 0.0.0.0}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: api, containerPort: 8080}
            - {name: console, containerPort: 8090}
            - {name: metrics, containerPort: 6203}
          # A new pod waits for the first one. A disk that rebuilds its index holds back only readiness.
          startupProbe:
            httpGet: {path: /healthcheck, port: api}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
            terminationGracePeriodSeconds: 60
          # Not at the port whose connections clients can use up.
          livenessProbe:
            httpGet: {path: /healthcheck, port: 6200, scheme: HTTPS}
            timeoutSeconds: 10
            failureThreshold: 6
            terminationGracePeriodSeconds: 60
          # The disruption budget and rollouts go by it. Pods find each other before they are ready.
          readinessProbe:
            httpGet: {path: "/ready?member", port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          # Kubernetes deletes a pod whatever state the others are in. It serves them until they can do without it.
          lifecycle:
            preStop:
              exec:
                command:
                  - bash
                  - -c
                  - |
                    # The Service still sends clients for a moment.
                    sleep 5
                    # Nobody needs a pod that does not listen, or whose Service has gone with the release.
                    # Its own name says nothing about that: it is in /etc/hosts.
                    is_needed() {
                      for _ in 1 2 3; do
                        timeout 10 bash -c ': </dev/tcp/127.0.0.1/6200' && getent hosts {{ $domain }} && return
                        sleep 2
                      done
                      return 1
                    }
                    while [ $SECONDS -lt {{ $stopWait }} ] && [ ! -e /tmp/stop-now ] && is_needed; do
                      MARTLET_HEAP=128Mi martlet cluster may-stop --wait --reserve --timeout 20
                      case $? in
                        # While no other pod is ready, the Service sends clients here until three probes have failed.
                        0) exec sleep 22 ;;
                        1) sleep 1 ;;
                        *) break ;;
                      esac
                    done
          resources:
            requests: {memory: {{ .Values.memory }}, cpu: {{ quote .Values.cpu }}}
            limits: {memory: {{ .Values.memory }}}
          volumeMounts:
            - {name: home, mountPath: /var/lib/martlet}
            {{- range $disks }}
            - {name: d{{ . }}, mountPath: /srv/martlet/d{{ . }}}
            {{- end }}
            {{- if $fast.size }}
            - {name: fast, mountPath: /mnt/fast}
            {{- end }}
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - name: secret
          secret:
            secretName: {{ quote .Values.existingSecret }}
            items:
              - {key: AWS_ACCESS_KEY_ID, path: AWS_ACCESS_KEY_ID}
              - {key: AWS_SECRET_ACCESS_KEY, path: AWS_SECRET_ACCESS_KEY}
              - {key: JOIN_SECRET, path: JOIN_SECRET}
        - {name: tmp, emptyDir: {}}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: home}
      spec: {{- include "martlet.claim" .Values.home | nindent 8 }}
    {{- range $disks }}
    - metadata: {name: d{{ . }}}
      spec: {{- include "martlet.claim" $.Values.disks | nindent 8 }}
    {{- end }}
    {{- if $fast.size }}
    - metadata: {name: fast}
      spec: {{- include "martlet.claim" $fast | nindent 8 }}
    {{- end }}
