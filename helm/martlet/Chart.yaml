apiVersion: v2
name: martlet
description: An object store with the APIs of Amazon S3 and OpenStack Swift, in one pod or in a cluster
type: application
# packaging/release sets both.
version: 0.0.0
appVersion: latest
# The oldest release that the chart is checked against.
kubeVersion: ">=1.30.0-0"
