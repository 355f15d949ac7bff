# Looks for published advisories about the libraries that Martlet ships: every week, on request, and before a release.
# Dependabot proposes their new releases: see ../dependabot.yml.
name: libraries

on:
  schedule:
    - cron: "41 4 * * 1"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - name: Write the bill of materials
        run: ./martlet notices target/notices
      # Advisories know the console's libraries by their names in npm, not by those of their jars. The bill has Preact by that name.
      - name: Resolve the console's libraries
        run: |
          jq '{dependencies: [.components[] | select(.group // "" | test("mvnpm")) | {(.name): .version}] | add}' \
            target/notices/martlet.cdx.json >target/notices/package.json
          npm install --prefix target/notices --package-lock-only --ignore-scripts
      - uses: google/osv-scanner-action/osv-scanner-action@v2.8.1
        with:
          scan-args: |-
            --lockfile=target/notices/martlet.cdx.json
            --lockfile=target/notices/package-lock.json
