# manual/operate/kubernetes.md explains these values.

# An image that you have built and pushed.
image: helenus
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The number of nodes; with zones, in each zone.
replicas: 3
# Values of the label topology.kubernetes.io/zone. Each becomes a rack with its own StatefulSet.
zones: []
# Default: RELEASE.NAMESPACE, or Helenus in a release that chart 1.1 installed.
clusterName: ""
datacenter: dc1
# The port of the DynamoDB API, such as 8000; 0 leaves it off.
dynamodbPort: 0

resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi} # the heap is half of this
storage:
  size: 10Gi # raising it expands the volumes
  className: "" # the default class
nodeSelector: {}
tolerations: []
# Without a podAntiAffinity here, the pods prefer separate hosts.
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
terminationGracePeriodSeconds: 300

# "closed": clients log in, and nodes authenticate each other. "open": anybody who reaches a pod can read and change all data.
# A running release goes from open to closed in three upgrades: "closing-1", "closing-2" and "closed".
access: closed
# A secret whose key "password" becomes that of the superuser "cassandra". Default: generated, in RELEASE-credentials.
passwordSecret: ""
# A secret whose key "cluster-secret" has at least 32 characters. Nodes issue their certificates from it. Default: generated.
clusterSecret: ""
# In place of the cluster secret, a secret with tls.key, tls.crt and ca.crt. Clients must then use TLS.
tlsSecret: ""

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
  # A secret with the username and password of a role that has SELECT ON ALL MBEANS. Default: a job creates such a role.
  loginSecret: ""

# Settings of helenus.yaml. They override those of the chart.
settings: {}
# More variables of the container, such as HELENUS_JVM_OPTS, as a list of name and value.
env: []
envFrom: []
# The lowest level that "kubectl logs" shows. The log file in the volume has everything from INFO.
logLevel: INFO

podAnnotations: {}
podLabels: {}
# Of the service for clients.
serviceAnnotations: {}
extraVolumes: []
extraVolumeMounts: []
initContainers: []
extraContainers: []
# Merged into the chart's, which meet the Pod Security level "restricted".
podSecurityContext: {}
securityContext: {}

# The jobs that generate credentials, check an upgrade, expand volumes and replace the pods one at a time.
jobs:
  # Without them the chart needs no roles, but you provide the secrets, and Kubernetes updates all zones at once.
  enabled: true
  # Default: image. It must be release 2.0 or later.
  image: ""
  # Turn this off if the settings need a file or secret that does not exist before the upgrade.
  checkSettings: true
  # For example, to keep a service mesh from adding a sidecar that never exits.
  podAnnotations: {}
  podLabels: {}
