# Which layer may use which.
touchline_test(layers_test SOURCES layers_test.cpp)

include(links_alone.cmake)
