{{- /* The services and the disruption budget must not select the pods of jobs. */}}
{{- define "helenus.jobLabels" -}}
app.kubernetes.io/name: helenus-job
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Jobs are immutable, so each change gets a new one. Under "helm template" the revision is always 1. */}}
{{- define "helenus.jobSuffix" -}}
{{ list .Release.Name .Release.Revision .Chart.Version .Values | toJson | sha256sum | trunc 8 }}
{{- end }}

{{- /* Takes the root, the name, and the weight if the object is a hook. */}}
{{- define "helenus.jobMetadata" -}}
metadata:
  name: {{ .name }}
  labels: {{- include "helenus.jobLabels" .root | nindent 4 }}
  {{- with .weight }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: {{ quote . }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
  {{- end }}
{{- end }}

{{- /* A service account and its role, whose rules follow. Takes the same. */}}
{{- define "helenus.jobRole" -}}
apiVersion: v1
kind: ServiceAccount
{{ include "helenus.jobMetadata" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "helenus.jobMetadata" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace | quote }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "helenus.jobMetadata" . }}
{{- end }}

{{- /* The start of a job's pod template. Takes the root, the service account and annotations. */}}
{{- define "helenus.jobPod" -}}
{{- $jobs := .root.Values.jobs | default dict -}}
metadata:
  labels: {{- include "helenus.jobLabels" .root | nindent 4 }}
    {{- with $jobs.podLabels }}{{ toYaml . | nindent 4 }}{{ end }}
  annotations: {{ merge (.annotations | default dict) ($jobs.podAnnotations | default dict) | toJson }}
spec:
  {{- include "helenus.podSpec" .root | nindent 2 }}
  serviceAccountName: {{ .account }}
  nodeSelector: {{ toJson .root.Values.nodeSelector }}
  affinity: {{ pick (.root.Values.affinity | default dict) "nodeAffinity" | toJson }}
{{- end }}

{{- define "helenus.toolContainer" -}}
image: {{ (.Values.jobs | default dict).image | default .Values.image | quote }}
{{ include "helenus.container" . }}
resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {cpu: "1", memory: 384Mi}
{{- end }}

{{- /* A container that runs "helenus kubernetes"; further arguments follow. */}}
{{- define "helenus.jobContainer" -}}
{{ include "helenus.toolContainer" . }}
args:
  - helenus
  - kubernetes
  - --credentials=/var/run/secrets/kubernetes.io/serviceaccount
  - --release={{ .Release.Name }}
  {{- include "helenus.accessArguments" . | nindent 2 }}
  {{- include "helenus.secretArguments" . | nindent 2 }}
{{- end }}
