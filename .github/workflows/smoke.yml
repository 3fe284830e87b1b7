name: Smoke test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: smoke-${{ github.ref }}
  cancel-in-progress: true

jobs:
  smoke:
    name: Build and smoke test on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
      - run: npm run build:single
      # These start the page as `npm start` does.
      - run: npm run test:e2e -- --grep "@fast|@ci"
      # These compare run hashes, and install the package from a tarball.
      - run: npm run test:e2e -- determinism.spec.ts package.spec.ts --grep-invert "a git address"

  newest-node:
    name: Fast tests on the newest Node
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: latest
          cache: npm
      - run: npm ci && npm test
