# See docs/run/kubernetes.md.

# Required: the name of a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY of the operator main:admin, and
# JOIN_SECRET, 32 or more random characters with which pods join the cluster.
existingSecret: ""

# The number of pods: 1, or 3 and more. Raise it to grow; the data moves by itself.
replicas: 1
# To lower replicas, set this to the same number, after "martlet cluster remove" and "martlet cluster apply" have emptied
# the last pods. Set it back to 0 before you raise replicas again.
podsAreRemoved: 0
# Martlet takes each pod for a machine. Pods that share a node fail together, and so do their replicas.
onePodPerNode: true
# What fails together, such as an availability zone. By default, each pod is a zone. Set one of the two.
zones:
  # The label of a pod that has its zone. From 1.35 on, Kubernetes gives pods topology.kubernetes.io/zone.
  label: ""
  # The zone of each pod, beginning with the first. It must be the one that has the pod's volumes.
  ofPods: []
# The same for the sites of a Kubernetes that spans several, with topology.kubernetes.io/region.
regions:
  label: ""
  ofPods: []

image:
  repository: martlet
  # Default: the chart's appVersion. For a release with another protocol generation, all pods must restart together:
  # see "Upgrade Martlet" in docs/run/kubernetes.md.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The claims of each pod. Kubernetes does not let a StatefulSet change them.
disks:
  count: 1
  size: 10Gi
  storageClass: ""
# With a size, a claim on an SSD for indexes and listings (docs/run/replace-disk.md). "drain" moves them back to the disks.
fast:
  size: ""
  storageClass: ""
  drain: false
# Secrets, rings and certificates.
home:
  size: 1Gi
  storageClass: ""

# The request and the limit of each pod, in Mi or Gi; at least 1Gi. The server divides it: see "Memory" in docs/run/plan.md.
memory: 2Gi
# The request of each pod; there is no limit.
cpu: 500m

# The tables of "martlet apply" (docs/run/apply.md), with the name of a Secret in place of each secret.
# - {name: "photos:ann", owner: true, existingSecret: ann}   the Secret is optional, and has KEY for logging in
users: []
# - {user: "photos:ann", existingSecret: photos-s3}          it has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
keys: []
# - {account: photos, name: pictures, versioning: true}
buckets: []
# - {name: photos, quota: 1 TiB}
accounts: []

service:
  type: ClusterIP
  annotations: {}
# The port for clients always speaks HTTPS, with a certificate of the cluster's own authority. This adds plain HTTP.
# Only the first installation reads it.
acceptPlain: true
# Names for the certificates beside those of the Service.
names: []
clusterDomain: cluster.local

# How long an upgrade waits after each pod that is ready. Kubernetes before 1.34 ignores it.
minReadySeconds: 35
# How long a pod that is deleted goes on serving while the others cannot do without it. Then it stops anyway.
stopWaitSeconds: 86400
# Variables for the servers, such as MARTLET_PROXY_SERVER__S3__DOMAINS, as in a container's "env".
env: []
# Lets the servers fetch the keys that sign the tokens of pods: see docs/run/openid-connect.md.
mountServiceAccountToken: false
# More flags for the JVM.
jvmOptions: ""
# More volumes of the servers, such as a Secret with the authority of LDAP or Vault, and where they are mounted.
extraVolumes: []
extraVolumeMounts: []
# An existing service account. It needs no rights in Kubernetes.
serviceAccountName: ""
priorityClassName: ""
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
# Of the servers, beside what onePodPerNode adds.
affinity: {}
# Of the servers. A constraint without a labelSelector counts the servers of this release.
topologySpreadConstraints: []
# On OpenShift, set the three ids to null. With a runAsUser, all pods get one SELinux level; seLinuxOptions.level names another.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Else each start walks through all files.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
