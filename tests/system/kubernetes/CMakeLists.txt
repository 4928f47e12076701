# The Helm chart. It skips itself without the programs of setup/kubernetes.
touchline_node_test(kubernetes_chart_test chart_test.mjs NEEDS /usr/bin/promtool)
