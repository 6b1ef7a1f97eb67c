{{- with $secret := include "helenus.metricsSecret" . }}
{{- with $ }}
# Creates the role with which Prometheus logs in. Once it exists, the job no longer needs the superuser's password.
apiVersion: batch/v1
kind: Job
{{ include "helenus.jobMetadata" (dict "root" . "name" (print (trunc 46 .Release.Name) "-metrics-" (include "helenus.jobSuffix" .))) }}
spec:
  backoffLimit: 100
  template:
    {{- include "helenus.jobPod" (dict "root" . "account" .Release.Name) | nindent 4 }}
      restartPolicy: OnFailure
      containers:
        - name: metrics-role
          {{- include "helenus.toolContainer" . | nindent 10 }}
          env:
            - {name: CQLSH_HOST, value: {{ include "helenus.pods" . | splitList " " | first }}.{{ .Release.Name }}}
            - {name: HELENUS_USERNAME, value: cassandra}
            {{- include "helenus.secretVariable" (dict "name" "HELENUS_PASSWORD" "secret" (include "helenus.passwordSecret" .) "key" "password") | nindent 12 }}
            {{- include "helenus.secretVariable" (dict "name" "ROLE" "secret" $secret "key" "metrics-username") | nindent 12 }}
            {{- include "helenus.secretVariable" (dict "name" "PASSWORD" "secret" $secret "key" "metrics-password") | nindent 12 }}
          args:
            - bash
            - -c
            - |
              until HELENUS_USERNAME=$ROLE HELENUS_PASSWORD=$PASSWORD cqlsh -e "LIST ALL PERMISSIONS OF $ROLE" 2>&1 | grep 'all mbeans' ||
                output=$(cqlsh 2>&1 <<<"CREATE ROLE IF NOT EXISTS $ROLE WITH LOGIN = true AND PASSWORD = '$PASSWORD';
                  GRANT SELECT ON ALL MBEANS TO $ROLE;"); do
                echo "$output"
                if [[ $output = *'password are incorrect'* ]]; then
                  echo "The superuser's password has changed: create a role for Prometheus, and set podMonitor.loginSecret" >&2
                  exit 1
                fi
                sleep 10
              done
{{- end }}
{{- end }}
