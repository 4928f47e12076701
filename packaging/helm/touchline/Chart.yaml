apiVersion: v2
name: touchline
description: Runs football leagues, on one node or as a replicated cluster
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.27.0-0"
