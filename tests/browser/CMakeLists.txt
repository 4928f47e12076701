# The web app, in Chromium.
add_subdirectory(admin)
add_subdirectory(cups)
add_subdirectory(guide)
add_subdirectory(modules)
add_subdirectory(offline)
add_subdirectory(operator)
add_subdirectory(people)
add_subdirectory(site)
