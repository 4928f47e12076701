# The front's interface as others use it: a validator of OpenAPI, a client that is generated, every role, and curl.
foreach(suite document client roles)
  touchline_node_test(api_${suite}_test ${suite}_test.mjs
    NEEDS api-test/node_modules/typescript
    LABELS cluster api)
endforeach()
touchline_node_test(api_clients_test clients_test.mjs LABELS cluster api)
foreach(client IN ITEMS "csharp;C#" "java;Java")
  list(POP_FRONT client name)
  touchline_node_test(api_${name}_client_test clients_test.mjs LABELS cluster api)
  set_property(TEST api_${name}_client_test APPEND PROPERTY ENVIRONMENT "TOUCHLINE_CLIENT=${client}")
endforeach()
touchline_node_test(api_examples_test examples_test.mjs LABELS cluster api)
touchline_node_test(api_foreign_ids_test foreign_ids_test.mjs LABELS cluster api)
touchline_node_test(api_privacy_test privacy_test.mjs LABELS cluster api)
