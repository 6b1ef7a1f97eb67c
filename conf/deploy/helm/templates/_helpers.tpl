{{- define "helenus.labels" -}}
app.kubernetes.io/name: helenus
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* The settings that follow from the values. The seeds are the first pod of each zone, or the first three pods. */}}
{{- define "helenus.derivedSettings" -}}
cluster_name: {{ .Values.clusterName | quote }}
data_center: {{ .Values.datacenter | quote }}
data_file_directories: [/var/lib/helenus]
seeds:
  {{- range .Values.zones }}
  - {{ $.Release.Name }}-{{ . }}-0.{{ $.Release.Name }}
  {{- else }}
  {{- range until (min 3 .Values.replicas | int) }}
  - {{ $.Release.Name }}-{{ . }}.{{ $.Release.Name }}
  {{- end }}
  {{- end }}
# The pods start together, and one that has lost its volume must not found a second cluster.
first_seed_starts_alone: false
metrics_address: 0.0.0.0
# On SIGTERM a node waits for its stop permit, and lets the drivers move to other nodes.
stop_permit_timeout: 2m
{{- if .Values.passwordSecret }}
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
{{- end }}
{{- if .Values.tlsSecret }}
client_encryption_options:
  enabled: true
  keystore: ../tls/tls.key
  certificate: ../tls/tls.crt
  truststore: ../tls/ca.crt
server_encryption_options:
  internode_encryption: all
  require_client_auth: true
  keystore: ../tls/tls.key
  certificate: ../tls/tls.crt
  truststore: ../tls/ca.crt
{{- end }}
{{- if .Values.backup.location }}
backup_location: {{ .Values.backup.location | quote }}
backup_interval: {{ .Values.backup.interval }}
backup_retention: {{ .Values.backup.retention }}
{{- end }}
{{- end }}

{{- define "helenus.settings" -}}
{{ mergeOverwrite (include "helenus.derivedSettings" . | fromYaml) .Values.settings | toYaml }}
{{- end }}
