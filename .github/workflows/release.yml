# Tests and builds a tagged commit, and attaches the packages and the APT repository to a draft release.
# docs/contributing/release.md lists the keys that it needs.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  EDSO_RELEASE_PUB: ${{ vars.EDSO_RELEASE_PUB }}
  EDSO_RESERVE_PUB: ${{ vars.EDSO_RESERVE_PUB }}

jobs:
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Check the tag, the changelog and the public keys
        run: |
          version=$(jq --raw-output .version package.json)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
          if ! grep --quiet "^## $version " CHANGELOG.md; then
            echo "::error::CHANGELOG.md has no heading for version $version."
            exit 1
          fi
          : "${EDSO_RELEASE_PUB:?}" "${EDSO_RESERVE_PUB:?}"

  tests:
    needs: tag
    uses: ./.github/workflows/ci.yml
    with:
      release: true

  packages:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    environment: release
    container:
      image: node:26-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          apt-get -qq update
          apt-get -qq install --yes --no-install-recommends gnupg lintian
          npm ci --ignore-scripts --no-audit --no-fund
      - name: Build, sign and verify
        env:
          EDSO_RELEASE_KEY: ${{ secrets.EDSO_RELEASE_KEY }}
          EDSO_ARCHIVE_KEY: ${{ secrets.EDSO_ARCHIVE_KEY }}
          EDSO_RELEASE_PASSPHRASE: ${{ secrets.EDSO_RELEASE_PASSPHRASE }}
        run: |
          keys=$(mktemp -d)
          trap 'rm -rf "$keys"' EXIT
          printf '%s\n' "${EDSO_RELEASE_KEY:?}" >"$keys/release.pem"
          printf '%s\n' "${EDSO_ARCHIVE_KEY:?}" >"$keys/archive.asc"
          printf '%s\n' "${EDSO_RELEASE_PUB:?}" >"$keys/release.pub"
          printf '%s\n' "${EDSO_RESERVE_PUB:?}" >"$keys/reserve.pub"
          chmod 600 "$keys"/*
          unset EDSO_RELEASE_KEY EDSO_ARCHIVE_KEY
          npm run release -- --key "$keys/release.pem" --apt-key "$keys/archive.asc" --out /tmp/release \
            --trust "$keys/release.pub" --trust "$keys/reserve.pub"
          # This fails if the private key is not the one that the packages trust.
          npm run release -- --key "$keys/release.pub" --verify /tmp/release
      - name: Check the packages
        run: |
          lintian --allow-root --fail-on error,warning /tmp/release/*.deb
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: /tmp/release
          if-no-files-found: error
          compression-level: 0
          retention-days: 7

  # Only this job may write to the repository, and it runs none of the project's code.
  draft:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      # The tests have billed a month with this npm package on Linux, Windows and macOS.
      - uses: actions/download-artifact@v4
        with:
          name: tarball
          path: release
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" release/* --draft --verify-tag --title "edso ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
