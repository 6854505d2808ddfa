# Tests and builds a tagged commit, and attaches the packages, the APT repository and the image to a draft release.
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

  # This job installs and runs Debian's packages as root, so it gets no private key.
  image:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # mmdebstrap mounts file systems, and runs arm64 programs through the kernel's binfmt_misc.
      image: node:24-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Store the public keys
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          printf '%s\n' "${EDSO_RELEASE_PUB:?}" >/tmp/release.pub
          printf '%s\n' "${EDSO_RESERVE_PUB:?}" >/tmp/reserve.pub
      - name: Install the tools
        run: |
          apt-get -qq update
          apt-get -qq install --yes --no-install-recommends mmdebstrap arch-test qemu-user-static binfmt-support \
            debian-archive-keyring kmod xz-utils zstd dosfstools mtools e2fsprogs systemd
          update-binfmts --enable qemu-aarch64
          npm ci --no-audit --no-fund
      - name: Build the image and its entry for Raspberry Pi Imager
        run: |
          npm run image -- --arch arm64 --out /tmp/image --trust /tmp/release.pub --trust /tmp/reserve.pub \
            --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: /tmp/image
          if-no-files-found: error
          compression-level: 0
          retention-days: 7

  packages:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    environment: release
    container:
      image: node:24-bookworm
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
      - uses: actions/download-artifact@v4
        with:
          name: image
          path: /tmp/image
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
          npm run release -- --key "$keys/release.pem" --image /tmp/image
          # This fails if the private key is not the one that the packages trust.
          npm run release -- --key "$keys/release.pub" --verify /tmp/release
      - name: Check the packages, and put all files in one folder
        run: |
          lintian --allow-root --fail-on error,warning /tmp/release/*.deb
          mv /tmp/image/SHA256SUMS /tmp/release/SHA256SUMS.image
          mv /tmp/image/SHA256SUMS.sig /tmp/release/SHA256SUMS.image.sig
          mv /tmp/image/* /tmp/release/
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
