# The pages about people and officials.
touchline_browser_test(officials_page_test officials_page_test.mjs)
touchline_browser_test(people_page_test people_page_test.mjs)
touchline_browser_test(retention_page_test retention_page_test.mjs)
