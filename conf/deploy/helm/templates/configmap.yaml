apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "helenus.labels" . | nindent 4 }}
data:
  helenus.yaml: | {{- include "helenus.settings" . | nindent 4 }}
