{{- if not .Values.existingSecret }}
{{- fail "existingSecret is missing: make a Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and JOIN_SECRET, and give its name; see docs/run/kubernetes.md" }}
{{- end }}

{{- if eq (int .Values.replicas) 2 }}
{{- fail "replicas is 2, so every restart of a pod would stop the cluster: choose 1, or 3 and more" }}
{{- end }}

{{- range concat .Values.users .Values.keys }}
{{- if or (hasKey . "key") (hasKey . "secret") }}
{{- fail (printf "the values have a secret of %s, which would go into a ConfigMap: use existingSecret" (.name | default .user)) }}
{{- end }}
{{- end }}

{{- range keys (.Values.podLabels | default dict) }}
{{- if hasKey (include "martlet.serverLabels" $ | fromYaml) . }}
{{- fail (printf "podLabels has %s, by which the chart finds its pods: leave it out" .) }}
{{- end }}
{{- end }}

{{- range $key := list "zones" "regions" }}
{{- with get $.Values $key }}
{{- if and .label .ofPods }}
{{- fail (printf "%s has both label and ofPods: choose one" $key) }}
{{- end }}
{{- if and .ofPods (lt (len .ofPods) (int $.Values.replicas)) }}
{{- fail (printf "%s.ofPods has %d names for %v pods: give one for each pod" $key (len .ofPods) $.Values.replicas) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A confirmation must not outlast growth, or it would cover the new pods. A boolean confirms nothing. */}}
{{- $confirmed := kindIs "bool" .Values.podsAreRemoved | ternary 0 (int .Values.podsAreRemoved) }}
{{- if and $confirmed (ne $confirmed (int .Values.replicas)) }}
{{- fail (printf "podsAreRemoved confirms %d pods, but replicas is %v: set podsAreRemoved=0, unless you have emptied further pods; see docs/run/kubernetes.md" $confirmed .Values.replicas) }}
{{- end }}

{{- /* Claims outlive an uninstallation, so this also stops a new installation with too few pods. */}}
{{- $next := printf "%s-%d" (include "martlet.name" .) (int .Values.replicas) }}
{{- if and (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "home-%s" $next)) (ne $confirmed (int .Values.replicas)) }}
{{- fail (printf "replicas is %v, but the claims of %s exist and may have data: raise replicas, or empty the last pods with martlet cluster remove and apply, and set podsAreRemoved=%v; see docs/run/kubernetes.md" .Values.replicas $next .Values.replicas) }}
{{- end }}
