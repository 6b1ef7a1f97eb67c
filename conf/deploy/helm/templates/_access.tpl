{{- define "helenus.access" -}}
{{ .Values.access | default "closed" }}
{{- end }}

{{- /*
A job creates this secret, and no template does: without a cluster to look into, as under "helm template" and Argo CD, each
rendering would have new values. It also outlives a rollback and an uninstallation, as the volumes do.
*/}}
{{- define "helenus.generatedSecret" -}}
{{- if not (include "helenus.hasJobs" .) }}
{{- fail "With jobs.enabled=false nothing generates credentials: set passwordSecret, clusterSecret or tlsSecret, and for a PodMonitor podMonitor.loginSecret. A release that is open now needs access=open, or access=closing-1 to begin closing it; see manual/operate/kubernetes.md" }}
{{- end }}
{{- .Release.Name }}-credentials
{{- end }}

{{- /* Each of the next three is the name of a secret, or empty if the release needs none. */}}
{{- define "helenus.passwordSecret" -}}
{{- if .Values.passwordSecret }}{{ .Values.passwordSecret }}
{{- else if ne (include "helenus.access" .) "open" }}{{ include "helenus.generatedSecret" . }}
{{- end }}
{{- end }}

{{- define "helenus.clusterSecret" -}}
{{- if hasKey (.Values.settings | default dict) "cluster_secret" }}{{ fail "settings.cluster_secret would be stored in a ConfigMap; name a secret in clusterSecret instead" }}{{ end }}
{{- if and .Values.clusterSecret .Values.tlsSecret }}{{ fail "Set clusterSecret or tlsSecret, not both" }}{{ end }}
{{- if not (or .Values.tlsSecret (eq (include "helenus.access" .) "open")) }}
{{- if .Values.clusterSecret }}{{ .Values.clusterSecret }}{{ else }}{{ include "helenus.generatedSecret" . }}{{ end }}
{{- end }}
{{- end }}

{{- define "helenus.metricsSecret" -}}
{{- if and .Values.podMonitor.enabled (not .Values.podMonitor.loginSecret) (include "helenus.passwordSecret" .) }}
{{- include "helenus.generatedSecret" . }}
{{- end }}
{{- end }}

{{- /* The arguments with which a job creates the generated secret, if the release uses it. */}}
{{- define "helenus.secretArguments" -}}
{{- $name := print .Release.Name "-credentials" }}
{{- if list (include "helenus.passwordSecret" .) (include "helenus.clusterSecret" .) (include "helenus.metricsSecret" .) | has $name -}}
- --secret={{ $name }}
{{- end }}
{{- end }}

{{- /* RBAC cannot restrict "create" to a name. The jobs can read no secret. */}}
{{- define "helenus.secretRules" -}}
{{- if include "helenus.secretArguments" . -}}
- {apiGroups: [""], resources: [secrets], verbs: [create]}
{{- end }}
{{- end }}

{{- /* The arguments with which a job checks that new pods can work with the running ones and their clients. */}}
{{- define "helenus.accessArguments" -}}
{{- $settings := include "helenus.settings" . | fromYaml }}
{{- $nodes := pick ($settings.server_encryption_options | default dict) "internode_encryption" "optional" "keystore" }}
{{- $relevant := set (pick $settings "authenticator" "auth_transitional_mode") "server_encryption_options" $nodes -}}
- --access={{ include "helenus.access" . }}
- {{ print "--settings=" (toJson $relevant) | quote }}
{{- end }}

{{- /* Takes the root, the variable's name, the secret, its key, and whether it is for the check of the settings. */}}
{{- define "helenus.secretVariable" -}}
- name: {{ .name }}
{{- if and .isCheck (eq .secret (print .root.Release.Name "-credentials")) }}
  value: A-placeholder-because-the-check-precedes-the-secret
{{- else }}
  valueFrom:
    secretKeyRef: {name: {{ quote .secret }}, key: {{ .key }}}
{{- end }}
{{- end }}
