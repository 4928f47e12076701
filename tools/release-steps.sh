# shellcheck shell=bash
# The steps of tools/release-check, in order. "part STEP COMMAND" adds a command to a step; a step resumes after the parts that
# have passed.

build='setup/build release touchline'

part tests 'TOUCHLINE_SEEDS=300 TOUCHLINE_ROUNDS=10 ./test --all'
part tests 'TOUCHLINE_PLAIN_FETCH=1 ./test -R library_fetch_content_test'
part properties tools/properties
for seed in 1 2 3; do
  part linearizability "$build && tools/linearizability.mjs --seed $seed --rounds 40"
done
# Each part starts at a random seed, so the parts differ only in their comments.
for number in {1..20}; do
  part leagues "$build && tools/random-leagues.mjs --seeds 50 # part $number"
done
part upgrade-0.2.0 "$build && old=\$(tools/build-release 2c41290) && tools/upgrade-trial \"\$old\""
part upgrade-0.3.0 "$build && old=\$(tools/build-release 6b91ff90) && tools/upgrade-trial \"\$old\""
part upgrade-0.4.0 "$build && old=\$(tools/build-release 89018977) && tools/upgrade-trial \"\$old\""
part upgrade-0.4.0 "setup/build release league_cluster_trial_test && old=\$(tools/build-release 89018977) && TOUCHLINE_EARLIER_PROGRAM=\"\$old\" TOUCHLINE_TRIAL_SEEDS=20 build/tests/league_cluster_trial_test"
part trials 'setup/build release league_cluster_trial_test && TOUCHLINE_TRIAL_SEEDS=50 build/tests/league_cluster_trial_test'
part trials "setup/build release booking_cluster_test && build/booking_cluster_test build/booking build/booking_next_release 100 \$SRANDOM"
part trials "setup/build release parcels_cluster_test && build/parcels_cluster_test build/parcels build/parcels_release2 1000 \$SRANDOM"
part kubernetes "$build && tools/kubernetes-trial"
part artefacts "$build && tools/release-trial hosts"
part artefacts 'tools/release-trial bytes'
for ((first = 1; first <= 10000; first += 100)); do
  part seeds "$build && build/touchline simulate-cluster --first-seed $first --seeds 100"
done
fuzz_targets=$(tools/fuzz --list)
for target in $fuzz_targets; do
  part fuzz "tools/fuzz $target 600"
done
part soak "$build && tools/soak.mjs"
part conda tools/conda-trial
part asan 'tools/sanitize asan'
part tsan 'tools/sanitize tsan'
