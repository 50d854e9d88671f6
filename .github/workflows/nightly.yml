# Runs the long suites and the soak tests. The log shows the seeds that reproduce a failure.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: Seed for the soak tests (random if empty)
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache-dependency-path: |
            **/go.sum
            .ci/tools/go.sum
      - run: bash .ci/run full
        env:
          ETCDSCOPE_SEED: ${{ inputs.seed }}
