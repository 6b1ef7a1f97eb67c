{{- /* What the pods of nodes and of jobs share. */}}
{{- define "helenus.podSpec" -}}
{{- $context := dict "runAsNonRoot" true "runAsUser" 999 "fsGroup" 999 "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
enableServiceLinks: false
securityContext: {{ mergeOverwrite $context (.Values.podSecurityContext | default dict) | toJson }}
tolerations: {{ toJson .Values.tolerations }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{- define "helenus.container" -}}
{{- $context := dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) -}}
imagePullPolicy: {{ .Values.imagePullPolicy | default "IfNotPresent" }}
securityContext: {{ mergeOverwrite $context (.Values.securityContext | default dict) | toJson }}
{{- end }}

{{- /* The image, variables and mounts of a node, and of the check of its settings. Takes Values, Release, rack and isCheck. */}}
{{- define "helenus.nodeContainer" -}}
image: {{ .Values.image | quote }}
{{ include "helenus.container" . }}
env:
  - name: CASSANDRA_LISTEN_ADDRESS
    valueFrom:
      fieldRef: {fieldPath: status.podIP}
  - name: CASSANDRA_RACK
    value: {{ .rack | quote }}
  - name: HELENUS_POD
    valueFrom:
      fieldRef: {fieldPath: metadata.name}
  - name: HELENUS_NODE_NAME
    value: $(HELENUS_POD).{{ .Release.Namespace }}
  - name: HELENUS_MAY_FOUND_CLUSTER
    valueFrom:
      configMapKeyRef: {name: {{ .Release.Name }}, key: mayFoundCluster, optional: true}
  {{- if not (or .Values.clusterName (.Values.settings).cluster_name) }}
  - name: CASSANDRA_CLUSTER_NAME
    valueFrom:
      configMapKeyRef: {name: {{ .Release.Name }}, key: inheritedClusterName, optional: true}
  {{- end }}
  - name: HELENUS_STDERR_LEVEL
    value: {{ .Values.logLevel | default "INFO" }}
  {{- if ne (include "helenus.access" .) "closed" }}
  - name: HELENUS_ALLOW_UNAUTHENTICATED_ACCESS
    value: "true"
  {{- end }}
  {{- with include "helenus.passwordSecret" . }}
  {{- include "helenus.secretVariable" (dict "root" $ "name" "HELENUS_SUPERUSER_PASSWORD" "secret" . "key" "password" "isCheck" $.isCheck) | nindent 2 }}
  {{- end }}
  {{- with include "helenus.clusterSecret" . }}
  {{- include "helenus.secretVariable" (dict "root" $ "name" "HELENUS_CLUSTER_SECRET" "secret" . "key" "cluster-secret" "isCheck" $.isCheck) | nindent 2 }}
  {{- end }}
  {{- with .Values.env }}{{ toYaml . | nindent 2 }}{{ end }}
{{- if or .Values.backup.credentialsSecret .Values.envFrom }}
envFrom:
  {{- with .Values.backup.credentialsSecret }}
  - secretRef: {name: {{ quote . }}}
  {{- end }}
  {{- with .Values.envFrom }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/helenus}
  - {name: settings, mountPath: /etc/helenus/chart}
  {{- if .Values.tlsSecret }}
  - {name: tls, mountPath: /etc/helenus/tls}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}

{{- /* The settings are part of the pod. From a ConfigMap, a bad one would reach every container that restarts. */}}
{{- define "helenus.nodeVolumes" -}}
- name: settings
  downwardAPI:
    items:
      - path: helenus.yaml
        fieldRef: {fieldPath: "metadata.annotations['helenus/settings']"}
{{- with .Values.tlsSecret }}
- name: tls
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- with .Values.extraVolumes }}{{ toYaml . | nindent 0 }}{{ end }}
{{- end }}
