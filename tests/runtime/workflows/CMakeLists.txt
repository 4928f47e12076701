# Calls, effects and workflows, on simulated clusters.
touchline_catalogue(steps_messages steps.proto)
touchline_tests(workflow_tests TESTS calls_test workflows_test SOURCES steps_application.cpp
  LINKS steps_messages touchline_testing)

touchline_catalogue(family_messages family.proto)
touchline_tests(child_workflow_tests TESTS children_test reruns_test SOURCES family_application.cpp
  LINKS family_messages touchline_testing)
