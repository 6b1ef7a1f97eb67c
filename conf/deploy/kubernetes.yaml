# A Helenus cluster of three nodes; see tools/MONITORING.md. Set the image to one that you have built and pushed, then:
#
#   kubectl apply -f kubernetes.yaml
#
# Clients connect to helenus-cql:9042. There is no authentication until you configure it (tools/SECURITY.md).
apiVersion: v1
kind: Service
metadata:
  name: helenus
  labels: {app.kubernetes.io/name: helenus}
spec:
  clusterIP: None
  # The nodes must resolve each other's names before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: helenus}
  ports:
    - {name: internode, port: 7000}
    - {name: metrics, port: 9180}
---
# The contact point for drivers. It lists only the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: helenus-cql
  labels: {app.kubernetes.io/name: helenus}
spec:
  selector: {app.kubernetes.io/name: helenus}
  ports:
    - {name: cql, port: 9042}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: helenus
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: helenus}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: helenus
spec:
  serviceName: helenus
  replicas: 3
  # A node needs the other seeds to found the cluster, and a majority to register a new pod address. Rolling updates
  # still restart one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app.kubernetes.io/name: helenus}
  template:
    metadata:
      labels: {app.kubernetes.io/name: helenus}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9180"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 300
      securityContext:
        fsGroup: 999 # any group will do: it makes the volume writable for the image's user
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: helenus}
      containers:
        - name: helenus
          image: helenus
          imagePullPolicy: IfNotPresent
          # On SIGTERM the node waits for its stop permit, and lets the drivers move to other nodes.
          args: [helenus, server, --set, metrics_address=0.0.0.0, --set, stop_permit_timeout=2m]
          env:
            - name: CASSANDRA_SEEDS
              value: helenus-0.helenus,helenus-1.helenus,helenus-2.helenus
            - name: CASSANDRA_LISTEN_ADDRESS
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: CASSANDRA_DC
              value: dc1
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
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi} # the heap is half of this
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/helenus}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
