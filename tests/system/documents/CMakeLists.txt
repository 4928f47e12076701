# What README.md, CONTRIBUTING.md and docs/ say of the code: names, commands, links and limits.
foreach(subject alerts commands design fixtures forecast limits links names)
  touchline_node_test(documents_${subject}_test ${subject}_test.mjs LABELS documents)
endforeach()
touchline_node_test(written_phrases_test phrases_test.mjs LABELS documents)
