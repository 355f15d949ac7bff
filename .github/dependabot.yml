version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      patches: {update-types: [patch]}
    ignore:
      - dependency-name: "net.jqwik:*"
      # jqwik 1.9.3 runs on the platform of JUnit 5.
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: docker
    directory: /docker
    schedule: {interval: weekly}
    ignore:
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: npm
    directory: /console
    schedule: {interval: monthly}
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/build-tools]
    schedule: {interval: monthly}
