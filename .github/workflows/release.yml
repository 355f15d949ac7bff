# Publishes a release when a tag such as v1.2.3 is pushed: the files of packaging/release on the repository's page of
# releases, the images and the chart in the registry that the repository's variable REGISTRY names. See docs/internals/releasing.md.
name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

jobs:
  names:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      version: ${{ steps.names.outputs.version }}
      image: ${{ steps.names.outputs.image }}
    steps:
      - id: names
        env:
          REGISTRY: ${{ vars.REGISTRY }}
        run: |
          : "${REGISTRY:?set this variable of the repository to the host of a container registry}"
          {
            echo "version=${GITHUB_REF_NAME#v}"
            echo "image=$REGISTRY/${GITHUB_REPOSITORY,,}"
          } >>"$GITHUB_OUTPUT"

  test:
    needs: names
    uses: ./.github/workflows/all-tests.yml

  libraries:
    needs: names
    uses: ./.github/workflows/libraries.yml

  # packaging/release stores an object in each image and reads it back.
  build:
    needs: names
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    env:
      VERSION: ${{ needs.names.outputs.version }}
      IMAGE: ${{ needs.names.outputs.image }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - uses: azure/setup-helm@v5
      - run: packaging/release "$VERSION" --image "$IMAGE" --to "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.runner }}
          path: ${{ runner.temp }}/release
          compression-level: 0
          overwrite: true

  publish:
    needs: [names, test, libraries, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      VERSION: ${{ needs.names.outputs.version }}
      IMAGE: ${{ needs.names.outputs.image }}
      REGISTRY: ${{ vars.REGISTRY }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          path: built
      - name: Gather the files of both processors
        run: |
          mkdir files
          for built in built/*; do
            (cd "$built" && sha256sum --check --strict SHA256SUMS)
            cp "$built"/martlet* files/
          done
          (cd files && sha256sum martlet* >SHA256SUMS)
      - uses: actions/attest-build-provenance@v4
        with:
          subject-path: files/*
      - uses: azure/setup-helm@v5
      - name: Push the images and the chart
        id: push
        env:
          REGISTRY_USER: ${{ vars.REGISTRY_USER || github.actor }}
          REGISTRY_TOKEN: ${{ secrets.REGISTRY_TOKEN || github.token }}
        run: |
          docker login "$REGISTRY" --username "$REGISTRY_USER" --password-stdin <<<"$REGISTRY_TOKEN"
          helm registry login "$REGISTRY" --username "$REGISTRY_USER" --password-stdin <<<"$REGISTRY_TOKEN"
          for processor in amd64 arm64; do
            docker load -i "files/martlet-$VERSION-image-$processor.tar.gz"
            for tag in "$VERSION" "$VERSION-for-minio"; do
              docker tag "$IMAGE:$tag" "$IMAGE:$tag-$processor"
              docker push "$IMAGE:$tag-$processor"
            done
          done
          join() { # TAG MOVING_TAG
            local tags=(--tag "$IMAGE:$1") digest
            # A release candidate moves no tag.
            [[ $VERSION = *-* ]] || tags+=(--tag "$IMAGE:$2")
            docker buildx imagetools create "${tags[@]}" "$IMAGE:$1-amd64" "$IMAGE:$1-arm64"
            digest=$(docker buildx imagetools inspect "$IMAGE:$1" --format '{{json .Manifest}}' | jq -er .digest)
            echo "$2=$digest" >>"$GITHUB_OUTPUT"
          }
          join "$VERSION" latest
          join "$VERSION-for-minio" for-minio
          helm push "files/martlet-$VERSION.tgz" "oci://$REGISTRY/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - uses: actions/attest-build-provenance@v4
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.push.outputs.latest }}
      - uses: actions/attest-build-provenance@v4
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.push.outputs.for-minio }}
      - name: Publish the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          options=(--verify-tag --title "Martlet $VERSION" --notes "See CHANGELOG.md for changes and upgrade steps.")
          [[ $VERSION != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" files/*
