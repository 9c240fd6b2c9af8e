name: Test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The README's command.
  default:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm test

  every-test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # With CI set, a missing etcd or SVG renderer fails its tests. The runner already has Chrome and Firefox.
      # The tests start their own etcd, so the package's service is masked.
      - run: |
          sudo systemctl mask etcd.service
          sudo "$(command -v node)" scripts/testing/system-packages.mjs etcd desktop svg webkit
      - run: npm ci && npm test -- --shard=${{ matrix.shard }}/6
