{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "helenus.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "helenus.labels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      {{- if .Values.tlsSecret }}
      scheme: https
      tlsConfig:
        ca: {secret: {name: {{ quote .Values.tlsSecret }}, key: ca.crt}}
        serverName: localhost
      {{- else if include "helenus.passwordSecret" . }}
      # The nodes' authority is in no secret. Unverified TLS still keeps the password from eavesdroppers.
      scheme: https
      tlsConfig: {insecureSkipVerify: true}
      {{- end }}
      {{- with .Values.podMonitor.loginSecret | default (include "helenus.metricsSecret" .) }}
      {{- $prefix := ternary "metrics-" "" (not $.Values.podMonitor.loginSecret) }}
      basicAuth:
        username: {name: {{ quote . }}, key: {{ $prefix }}username}
        password: {name: {{ quote . }}, key: {{ $prefix }}password}
      {{- end }}
      relabelings:
        - {targetLabel: job, replacement: "helenus/{{ .Release.Namespace }}/{{ .Release.Name }}"}
{{- end }}
