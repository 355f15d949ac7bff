apiVersion: v1
kind: Service
metadata:
  name: {{ include "martlet.name" . }}
  labels: {{- include "martlet.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "martlet.serverLabels" . | nindent 4 }}
  ports:
    - {name: api, port: 8080, targetPort: api}
---
# Apart from the API, so that a load balancer for clients does not publish it.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "martlet.name" . }}-console
  labels: {{- include "martlet.labels" . | nindent 4 }}
spec:
  selector: {{- include "martlet.serverLabels" . | nindent 4 }}
  ports:
    - {name: console, port: 8090, targetPort: console, appProtocol: https}
---
# Gives the pods the names by which the rings know them. They need each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "martlet.name" . }}-pods
  labels: {{- include "martlet.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "martlet.serverLabels" . | nindent 4 }}
  ports:
    - {name: metrics, port: 6203, targetPort: metrics}
