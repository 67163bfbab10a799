name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  debian:
    runs-on: ubuntu-24.04
    container: debian:13
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ./netsplit package
      - uses: actions/upload-artifact@v7
        with:
          name: debian
          path: |
            build/package/*.deb
            build/web/netsplit-engine.js
      # The site in the portable archive opens from a disk, so it has no labs.
      - run: ./netsplit page --app --python --manual -o site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  release:
    needs: debian
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: debian
          path: build
      - uses: mamba-org/setup-micromamba@v3
        env:
          CONDA_OVERRIDE_GLIBC: "2.28"
        with:
          environment-file: sim/install/environment.yml
      - run: micromamba run -n netsplit ./netsplit package --portable --engine build/web/netsplit-engine.js
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." build/package/*.deb build/package/*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: release
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@v5
