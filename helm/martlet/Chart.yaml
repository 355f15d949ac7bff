apiVersion: v2
name: martlet
description: An object store with the APIs of Amazon S3 and OpenStack Swift, in one pod or in a cluster
type: application
# packaging/release sets both.
version: 0.0.0
appVersion: latest
# For the sleep before a pod stops.
kubeVersion: ">=1.30.0-0"
