# Publishes the files of tools/release when a tag such as v0.4.0 is pushed. Run tools/release-check before you tag.
#
# To push the image and the chart to a registry too, set the repository variables REGISTRY (as HOST/NAMESPACE) and
# REGISTRY_USER, and the secret REGISTRY_PASSWORD.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 90
    steps:
      - name: Install Git, and update the libraries that will be bundled
        run: |
          apt-get update
          apt-get upgrade --yes
          apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      # Without their dependencies, so that the compiler uses Debian's headers and libraries.
      - name: Install GCC and CMake, which are too old in Debian 12
        run: |
          micromamba create --yes --prefix /opt/gcc --channel conda-forge --no-deps binutils_impl_linux-64 ld_impl_linux-64 \
            {gcc_impl,gxx_impl,libgcc-devel,libstdcxx-devel}_linux-64=16 libgcc=16 libstdcxx=16
          micromamba create --yes --prefix /opt/cmake --channel conda-forge cmake=4.4
          ln -s /opt/cmake/bin/{cmake,cpack,ctest} /usr/local/bin/
          for names in cc:gcc c++:g++; do
            printf '#!/bin/sh\nexec /opt/gcc/bin/x86_64-conda-linux-gnu-%s --sysroot=/ %s "$@"\n' "${names#*:}" \
              '-B/usr/lib/x86_64-linux-gnu -idirafter /usr/include/x86_64-linux-gnu' >"/usr/local/bin/${names%:*}"
            chmod +x "/usr/local/bin/${names%:*}"
          done
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Check that the tag names the version
        run: grep -F "project(touchline VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - run: tools/release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/release
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - name: Check the checksums
        working-directory: release
        run: sha256sum --check SHA256SUMS
      - name: Play a season with the archive and with the image
        run: |
          tar -xzf release/touchline-*-linux-x86_64.tar.gz
          "touchline-${GITHUB_REF_NAME#v}/bin/touchline" run </dev/null
          docker load --input release/touchline-*-image.tar
          docker run --rm --read-only --tmpfs /tmp "localhost/touchline:${GITHUB_REF_NAME#v}" \
            run --config /usr/share/touchline/default.conf --data-dir trial
      - name: Push the image and the chart
        if: vars.REGISTRY != ''
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          version=${GITHUB_REF_NAME#v}
          skopeo login --username "$REGISTRY_USER" --password-stdin "${REGISTRY%%/*}" <<<"$REGISTRY_PASSWORD"
          skopeo copy --preserve-digests "oci-archive:release/touchline-$version-image.tar" "docker://$REGISTRY/touchline:$version"
          helm registry login --username "$REGISTRY_USER" --password-stdin "${REGISTRY%%/*}" <<<"$REGISTRY_PASSWORD"
          helm push "release/touchline-chart-$version.tgz" "oci://$REGISTRY/charts"
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Touchline ${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md for the changes, and docs/operator/install.md to get started."
