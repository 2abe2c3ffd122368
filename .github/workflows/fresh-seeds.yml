# Runs the tests with new seeds, and with the variants that .ci/run leaves out to save time.
name: Fresh seeds

on:
  schedule:
    - cron: '23 4 * * 1' # Mondays at 04:23 UTC
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        stage: [engine, web, end-to-end]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      # Multiplies the iterations. Each test must still finish within the 10 minutes that .ci/run allows.
      DYNAMOKV_FRESH_SEEDS: 5
      DYNAMOKV_SEQUENCES: 10
      DYNAMOKV_LESSONS: all
      DYNAMOKV_SCENARIOS: all
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # The end-to-end stage builds the last release from the history.
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
      - run: .ci/run ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: fresh-seeds-${{ matrix.stage }}-${{ github.run_attempt }}
          path: artifacts/ci
          retention-days: 14
