# One job of .ci/run, for the other workflows. See docs/internals/releasing.md.
name: test

on:
  workflow_call:
    inputs:
      suite:
        description: A suite of .ci/suites; without one, the gate
        type: string
        default: ""
      downloads:
        description: Only fill the cache of Maven's downloads for the other jobs
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # The tests need Debian's packages, root, loop devices and namespaces. An engine's layers cannot lie on an overlay.
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init --volume /dev:/dev --volume /tmp
    env:
      # The runner's engine would publish ports outside this container. Without one, .ci/with-docker starts its own.
      DOCKER_HOST: unix:///nonexistent
      LANG: C.UTF-8
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates curl git libatomic1 python3
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      # Maven Central answers 429 if many jobs download everything at once.
      - uses: actions/cache@v6
        id: cache
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('pom.xml', '*/pom.xml') }}
          restore-keys: maven-
      - name: Download
        if: inputs.downloads && steps.cache.outputs.cache-hit != 'true'
        # Maven fetches its test runners only when it runs a test.
        run: mvn -B --no-transfer-progress verify -Pgate -Dtest=TrustedProxiesTest -Dit.test=TableFormatIT
      - name: Test
        if: ${{ !inputs.downloads }}
        # Shorter than the job, so that the reports are uploaded.
        timeout-minutes: 135
        env:
          SUITE: ${{ inputs.suite }}
        run: |
          # Some tests start Martlet without JAVA_HOME.
          mkdir -p /usr/lib/jvm && cp -RH "$JAVA_HOME" /usr/lib/jvm/temurin-25
          # Java takes the home from the user's entry.
          export HOME=/root JAVA_HOME=/usr/lib/jvm/temurin-25
          git config --global --add safe.directory "$PWD"
          .ci/run ${SUITE:+"$SUITE"}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ inputs.suite || 'gate' }}-${{ github.run_attempt }}
          path: "*/target/test-reports"
          retention-days: 14
