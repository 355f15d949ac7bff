# Runs the gate and each suite in a job of its own: every night, on request, and before a release. See docs/internals/releasing.md.
name: all tests

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  downloads:
    uses: ./.github/workflows/test.yml
    with:
      downloads: true

  gate:
    needs: downloads
    uses: ./.github/workflows/test.yml

  # The suites make their images of what Maven has built. This one is built as the README says.
  image-from-sources:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -t martlet -f docker/Dockerfile . && packaging/try-image martlet

  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "suites=$(bash -c '. .ci/suites.sh && all_suites' | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"

  suite:
    needs: [list, downloads]
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    uses: ./.github/workflows/test.yml
    with:
      suite: ${{ matrix.suite }}
