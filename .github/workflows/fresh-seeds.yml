# Runs the stages that have property tests with new seeds, to find failures that the fixed seeds miss.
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
        stage: [engine, web]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      # Multiplies the iterations. Each test must still finish within the 10 minutes that .ci/run allows.
      DYNAMOKV_FRESH_SEEDS: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: .ci/run ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: fresh-seeds-${{ matrix.stage }}-${{ github.run_attempt }}
          path: artifacts/ci
          retention-days: 14
