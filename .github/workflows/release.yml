# npm's trusted publisher refers to this file's name and to the environment `npm`; see docs/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

env:
  RUSTUP_TOOLCHAIN: "1.100"
  CARGO_INCREMENTAL: "0"
  CARGO_PROFILE_DEV_DEBUG: "false"
  TAG: ${{ github.ref_name }}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      # No cache, so that no other run can change the release files.
      - uses: ./.github/actions/setup
      - name: Check the tag and extract the release notes
        run: cargo xtask notes "$TAG" > "$RUNNER_TEMP/notes.md"
      - name: Name the repository in the package, as provenance requires
        working-directory: web/npm
        run: >-
          npm pkg set repository.type=git repository.directory=web/npm
          "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: cargo xtask dist
      - name: Collect the release files
        run: |
          mkdir "$RUNNER_TEMP/release"
          cp "dist/kubeloupe-${TAG#v}.tgz" dist/kubeloupe.html dist/SHA256SUMS "$RUNNER_TEMP/notes.md" "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: release
          path: ${{ runner.temp }}/release

  # A separate job, so that the tools that only tests install cannot change the release files.
  checks:
    needs: build
    permissions:
      contents: read
    uses: ./.github/workflows/checks.yml
    with:
      release: true

  npm:
    needs: [build, checks]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: npm
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: "26"
      - name: Publish to npm
        # The first version is published by hand, because npm accepts a trusted publisher only for an existing package.
        run: |
          version=${TAG#v}
          if [ "$(npm view "kubeloupe@$version" version --silent)" = "$version" ]; then
            echo "kubeloupe $version is already on npm."
          else
            npm publish "./kubeloupe-$version.tgz" --provenance --access public
          fi

  github:
    needs: npm
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: >-
          gh release create "$TAG" --verify-tag --title "$TAG" --notes-file notes.md
          "kubeloupe-${TAG#v}.tgz" kubeloupe.html SHA256SUMS
