# A request needs two of three replicas.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "martlet.name" . }}
  labels: {{- include "martlet.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "martlet.serverLabels" . | nindent 6 }}
