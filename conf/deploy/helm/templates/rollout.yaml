{{- if include "helenus.hasJobs" . }}
{{- $account := print .Release.Name "-rollout" }}
{{- $pods := include "helenus.pods" . | splitList " " }}
{{- $name := print (trunc 46 .Release.Name) "-rollout-" (include "helenus.jobSuffix" .) }}
{{ include "helenus.jobRole" (dict "root" . "name" $account) }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list]}
  - {apiGroups: [batch], resources: [jobs], verbs: [get], resourceNames: [{{ $name }}]}
  - {apiGroups: [""], resources: [configmaps], verbs: [patch], resourceNames: [{{ .Release.Name }}]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods], verbs: [delete], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
  {{- include "helenus.secretRules" . | nindent 2 }}
---
# Not a hook: a rollout can outlast Helm's timeout, and the next upgrade or rollback must end it.
apiVersion: batch/v1
kind: Job
{{ include "helenus.jobMetadata" (dict "root" . "name" $name) }}
spec:
  backoffLimit: 100
  template:
    {{- include "helenus.jobPod" (dict "root" . "account" $account) | nindent 4 }}
      restartPolicy: OnFailure
      containers:
        - name: rollout
          {{- include "helenus.jobContainer" . | nindent 10 }}
            - --job={{ $name }}
            - rollout
{{- end }}
