# manual/operate/kubernetes.md explains these values.

# An image that you have built and pushed.
image: helenus
imagePullSecrets: []

# The number of nodes; with zones, in each zone.
replicas: 3
# Values of the label topology.kubernetes.io/zone. Each becomes a rack with its own StatefulSet.
zones: []
clusterName: Helenus
datacenter: dc1

resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi} # the heap is half of this
storage:
  size: 10Gi
  className: "" # the default class
nodeSelector: {}
tolerations: []

# A secret with tls.key, tls.crt and ca.crt. Requires TLS of clients, and mutual TLS between nodes.
tlsSecret: ""
# A secret whose key "password" becomes that of the superuser "cassandra". Enables authentication and authorization.
passwordSecret: ""

backup:
  location: "" # such as s3://bucket/prod?region=eu-west-1
  interval: 1d
  retention: 7d
  # A secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, if the service account has no role.
  credentialsSecret: ""
serviceAccountAnnotations: {}

# For the Prometheus Operator, in place of the prometheus.io annotations.
podMonitor:
  enabled: false
  labels: {}

# Settings of helenus.yaml. They override those of the chart.
settings: {}
# More variables of the container, such as HELENUS_JVM_OPTS, as a list of name and value.
env: []
