# Each push runs only a sample of the slow tests. This runs all of them.
name: Weekly test

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  slow:
    name: Slow ${{ matrix.part }} tests at full depth
    strategy:
      fail-fast: false
      matrix:
        part: [unit, browser]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run test:slow -- ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.part }}
          path: test-results
