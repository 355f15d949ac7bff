{{/* Rings name the pods by it, so it must never change. */}}
{{- define "martlet.name" -}}
{{- $name := ternary .Release.Name (printf "%s-martlet" .Release.Name) (contains "martlet" .Release.Name) -}}
{{- if gt (len $name) 48 }}{{ fail (printf "the name %s has more than 48 characters: choose a shorter name for the release" $name) }}{{ end -}}
{{- $name -}}
{{- end }}

{{/* What follows a pod's name in its address. */}}
{{- define "martlet.domain" -}}
{{ include "martlet.name" . }}-pods.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "martlet.labels" -}}
app.kubernetes.io/name: martlet
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "martlet.serverLabels" -}}
{{ include "martlet.labels" . }}
app.kubernetes.io/component: server
{{- end }}

{{/*
The Job and the first pod mount one claim. Under SELinux, each would get a level of its own, and the later one would take the
files from the other. So all pods of a release get one level. OpenShift, where the ids are null, assigns it and allows no other.
*/}}
{{- define "martlet.podSecurity" -}}
{{- $context := deepCopy (.Values.podSecurityContext | default dict) -}}
{{- $selinux := $context.seLinuxOptions | default dict -}}
{{- if and (not (kindIs "invalid" $context.runAsUser)) (not $selinux.level) -}}
{{- $hash := printf "%s/%s" .Release.Namespace .Release.Name | sha256sum | adler32sum | atoi -}}
{{- $level := printf "s0:c%d,c%d" (mod $hash 512) (add 512 (mod (div $hash 65536) 512)) -}}
{{- $_ := set $context "seLinuxOptions" (set $selinux "level" $level) -}}
{{- end -}}
{{- toJson $context -}}
{{- end }}

{{/* What the pods of the servers and of the Job have in common. */}}
{{- define "martlet.pod" -}}
# They would be variables that begin with MARTLET_.
enableServiceLinks: false
securityContext: {{ include "martlet.podSecurity" . }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- with .Values.serviceAccountName }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "martlet.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "martlet.env" -}}
- {name: MARTLET_HOME, value: /var/lib/martlet}
- {name: MARTLET_JVM_OPTS, value: {{ quote .Values.jvmOptions }}}
{{- end }}

{{/* The server divides it. It is told, because not every runtime shows a container its limit. */}}
{{- define "martlet.memory" -}}
{{- $mib := mul (regexFind "[0-9]+" .Values.memory | atoi) (ternary 1024 1 (hasSuffix "Gi" .Values.memory)) -}}
{{- if lt $mib 1024 }}{{ fail (printf "memory is %s, but a pod needs at least 1Gi" .Values.memory) }}{{ end -}}
{{- .Values.memory }}
{{- end }}

{{- define "martlet.claim" -}}
accessModes: [ReadWriteOnce]
resources: {requests: {storage: {{ quote .size }}}}
{{- with .storageClass }}
storageClassName: {{ quote . }}
{{- end }}
{{- end }}
