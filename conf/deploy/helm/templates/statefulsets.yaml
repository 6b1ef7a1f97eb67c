{{- range $zone := .Values.zones | default (list "") }}
{{- with $ }}
{{- $name := list .Release.Name $zone | compact | join "-" }}
{{- $rack := $zone | default "rack1" }}
{{- if gt (len $name) 52 }}
{{- fail (printf "The StatefulSet name %s has more than 52 characters; shorten the release name" $name) }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "helenus.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  # A node needs the other seeds to found the cluster, and a majority to register a new pod address. Rolling updates
  # still restart one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "helenus.labels" . | nindent 6 }}
      helenus/rack: {{ $rack | quote }}
  template:
    metadata:
      labels: {{- include "helenus.labels" . | nindent 8 }}
        helenus/rack: {{ $rack | quote }}
      annotations:
        checksum/settings: {{ include "helenus.settings" . | sha256sum | quote }}
        {{- if not .Values.podMonitor.enabled }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "9180"
        {{- end }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 300
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if $zone }}
      nodeSelector: {{ merge (dict "topology.kubernetes.io/zone" $zone) .Values.nodeSelector | toJson }}
      {{- else }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "helenus.labels" . | nindent 14 }}
      {{- end }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "helenus.labels" . | nindent 20 }}
      containers:
        - name: helenus
          image: {{ .Values.image | quote }}
          imagePullPolicy: IfNotPresent
          args: [helenus, server, --config, /etc/helenus/chart/helenus.yaml]
          env:
            - name: CASSANDRA_LISTEN_ADDRESS
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: CASSANDRA_RACK
              value: {{ $rack | quote }}
            {{- with .Values.passwordSecret }}
            - name: HELENUS_SUPERUSER_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ quote . }}, key: password}
            {{- end }}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with .Values.backup.credentialsSecret }}
          envFrom:
            - secretRef: {name: {{ quote . }}}
          {{- end }}
          ports:
            - {name: cql, containerPort: 9042}
            - {name: internode, containerPort: 7000}
            - {name: metrics, containerPort: 9180}
          # The node is live during commit log replay and bootstrap, so this covers only the JVM's start.
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/helenus}
            - {name: settings, mountPath: /etc/helenus/chart}
            {{- if .Values.tlsSecret }}
            - {name: tls, mountPath: /etc/helenus/tls}
            {{- end }}
      volumes:
        - name: settings
          configMap: {name: {{ .Release.Name }}}
        {{- with .Values.tlsSecret }}
        - name: tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
{{- end }}
{{- end }}
