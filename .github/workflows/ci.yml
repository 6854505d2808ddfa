name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_call:
    inputs:
      release:
        description: Also run the checks that a release needs.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    # Each limit is at least twice the time that two slow cores need.
    timeout-minutes: ${{ inputs.release && 300 || github.event_name == 'schedule' && 150 || 60 }}
    container:
      # The script installs Debian's packages. The tests need network namespaces, FUSE and loop devices.
      image: node:26-bookworm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, and the package build reads the date of the commit.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ inputs.release && '--release' || github.event_name == 'schedule' && '--full' || '' }}

  # A new advisory must not fail an unrelated commit. The bundled libraries are devDependencies, so none is omitted.
  audit:
    if: inputs.release || github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm audit --include=dev --audit-level=high

  tarball:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci --ignore-scripts --no-audit --no-fund && npm pack
      - uses: actions/upload-artifact@v4
        with:
          name: tarball
          path: edso-*.tgz
          if-no-files-found: error
          retention-days: 7

  # Installs the npm package as a treasurer does, and bills a community's month with it.
  month:
    needs: tarball
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: actions/download-artifact@v4
        with:
          name: tarball
      - run: npm install --global --ignore-scripts ./edso-*.tgz && edso --version
      - run: node test/support/accounts/installedMonth.ts "$(npm root --global)/edso"
