{{- if include "helenus.hasJobs" . }}
{{- $account := print .Release.Name "-prepare" }}
{{- $pods := include "helenus.pods" . | splitList " " }}
{{- $claims := list }}
{{- range $pods }}{{ $claims = print "data-" . | append $claims }}{{ end }}
{{- $sets := list }}
{{- range .Values.zones | default (list "") }}{{ $sets = list $.Release.Name . | compact | join "-" | append $sets }}{{ end }}
{{ include "helenus.jobRole" (dict "root" . "name" $account "weight" 1) }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [delete], resourceNames: {{ toJson $sets }}}
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [patch], resourceNames: {{ toJson $claims }}}
  {{- include "helenus.secretRules" . | nindent 2 }}
{{- if dig "checkSettings" true (.Values.jobs | default dict) }}
---
# Fails the upgrade before it changes anything, if the image cannot be pulled or refuses the settings.
apiVersion: batch/v1
kind: Job
{{ include "helenus.jobMetadata" (dict "root" . "name" (print .Release.Name "-check") "weight" 2) }}
spec:
  backoffLimit: 0
  template:
    {{- $annotations := dict "helenus/settings" (include "helenus.settings" .) }}
    {{- include "helenus.jobPod" (dict "root" . "account" $account "annotations" $annotations) | nindent 4 }}
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- with .Values.initContainers }}
      initContainers: {{ toJson . }}
      {{- end }}
      containers:
        - name: check
          {{- include "helenus.nodeContainer" (dict "Values" .Values "Release" .Release "rack" "rack1" "isCheck" true) | nindent 10 }}
          # With seeds, the certificate would have to name this pod.
          args: [helenus, config, check, /etc/helenus/chart/helenus.yaml, --set, seeds=]
          # The limits determine the heap, which the settings must fit.
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {{ pick (dig "limits" dict (.Values.resources | default dict)) "cpu" "memory" | toJson }}
      volumes: {{- include "helenus.nodeVolumes" . | nindent 8 }}
        - {name: data, emptyDir: {}}
{{- end }}
---
apiVersion: batch/v1
kind: Job
{{ include "helenus.jobMetadata" (dict "root" . "name" $account "weight" 3) }}
spec:
  backoffLimit: 0
  # It must not start after Helm has given up, which by default is after five minutes.
  activeDeadlineSeconds: 240
  template:
    {{- include "helenus.jobPod" (dict "root" . "account" $account) | nindent 4 }}
      restartPolicy: Never
      containers:
        - name: prepare
          {{- include "helenus.jobContainer" . | nindent 10 }}
            - --pods={{ join "," $pods }}
            - --volume-size={{ .Values.storage.size }}
            - prepare
{{- end }}
