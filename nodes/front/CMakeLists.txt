# nodes/front/: the HTTP gateway. Boost.Beast, which takes long to compile, is known to http_reading and http_server alone.

# Every application gets the operator's page.
include(${PROJECT_SOURCE_DIR}/cmake/touchline_page.cmake)
set(web ${PROJECT_SOURCE_DIR}/web)
file(GLOB_RECURSE page_files RELATIVE ${web} CONFIGURE_DEPENDS ${web}/components/* ${web}/operator/* ${web}/vendor/*)
touchline_page(page_content FUNCTION operator_page_files INDEX operator/index.html FILES ${page_files})

touchline_library(front HEADERS actor
  ALONE
    http/http_reading.cpp
    http/http_server.cpp
    api/message_body.cpp
    ${page_content}
  LINKS touchline_erasure touchline_subscriptions PkgConfig::curl PkgConfig::sodium)
