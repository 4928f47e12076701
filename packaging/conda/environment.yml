# What the library and its applications are built with. packaging/conda/build installs the library into this environment.
name: touchline
channels:
  - conda-forge
  - nodefaults
dependencies:
  - clang >=22
  - clangxx >=22
  - cmake >=4.4
  - curl
  - mold
  - ninja
  - pkg-config

  - cli11
  - cpp-expected
  - fmt
  - howardhinnant_date
  - icu
  - libboost-headers
  - libcurl
  - libedit
  # Every major version changes the C++ API. Raise the limit once tools/conda-trial passes with the next one.
  - libprotobuf >=7,<8
  - libsodium
  # LMDB's version decides the format of the data files, which must be the same as on Debian.
  - lmdb 0.9.*
  - nlohmann_json
  - openssl 3.*
  - pugixml
  # Without a minimum, the solver can choose an old spdlog that has its own copy of fmt.
  - spdlog >=1.15
  - tzdata
  - xxhash
  - zlib
  - zstd
variables:
  CC: clang
  CXX: clang++
  CMAKE_GENERATOR: Ninja
