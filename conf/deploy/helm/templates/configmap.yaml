apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "helenus.labels" . | nindent 4 }}
# The rollout job adds the key mayFoundCluster once the cluster exists, and inheritedClusterName if it finds pods of chart 1.1.
data:
  defaultClusterName: {{ include "helenus.defaultClusterName" . | quote }}
  # Pods of chart 1.1 mount this until they are replaced, and would refuse newer settings.
  {{- $live := (lookup "v1" "ConfigMap" .Release.Namespace .Release.Name).data | default dict }}
  {{- $kept := ternary "" (get $live "helenus.yaml") (hasKey $live "defaultClusterName") }}
  helenus.yaml: | {{- $kept | default (include "helenus.settings" .) | trim | nindent 4 }}
