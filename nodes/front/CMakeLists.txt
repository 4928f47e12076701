# nodes/front/: the HTTP gateway. Boost.Beast, which takes long to compile, is known to http_reading and http_server alone.

# Every application gets the operator's page.
include(${PROJECT_SOURCE_DIR}/cmake/touchline_page.cmake)
set(web ${PROJECT_SOURCE_DIR}/web)
file(GLOB_RECURSE page_files RELATIVE ${web} CONFIGURE_DEPENDS ${web}/components/* ${web}/operator/* ${web}/vendor/*)
touchline_page(page_content FUNCTION operator_page_files INDEX operator/index.html FILES ${page_files})

touchline_batch(hot http/http_reading)
touchline_batch(hot http/http_server)
touchline_batch(hot api/message_body)
touchline_batch(hot http api/kept_texts api/operation_response api/route_table front_service)
touchline_batch(hot dispatch accounts/gatekeeper accounts/credentials operations/front_metrics operations/request_trace)
touchline_batch(hot client events)
touchline_batch(warm . api)
touchline_batch(warm accounts operations routes)
touchline_batch(warm subscriptions webhooks)
touchline_batch(warm queries views)
touchline_library(front HEADERS actor GENERATED ${page_content}
  LINKS touchline_erasure touchline_reports touchline_subscriptions touchline_views PkgConfig::curl PkgConfig::sodium)
