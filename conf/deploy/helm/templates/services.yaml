apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "helenus.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # The names of the nodes must resolve before any of them is ready.
  publishNotReadyAddresses: true
  selector: {{- include "helenus.labels" . | nindent 4 }}
  ports:
    - {name: internode, port: 7000}
    - {name: metrics, port: 9180}
---
# The contact point for drivers. It lists only the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-cql
  labels: {{- include "helenus.labels" . | nindent 4 }}
  {{- with .Values.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector: {{- include "helenus.labels" . | nindent 4 }}
  ports:
    - {name: cql, port: 9042}
    {{- with include "helenus.dynamodbPort" . }}
    - {name: dynamodb, port: {{ . }}, targetPort: dynamodb}
    {{- end }}
