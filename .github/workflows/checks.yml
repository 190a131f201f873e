name: Checks

on:
  push:
    # On main, pages.yml calls this workflow.
    branches-ignore: [main]
  pull_request:
  workflow_call:
    inputs:
      release:
        description: Runs every stage of `cargo xtask release`, instead of `.ci/run`.
        type: boolean
        default: false

concurrency:
  group: checks-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

permissions: {}

env:
  RUSTUP_TOOLCHAIN: "1.100"
  CARGO_INCREMENTAL: "0"
  CARGO_PROFILE_DEV_DEBUG: "false"

jobs:
  checks:
    # The push has already checked a pull request from a branch of this repository.
    if: github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name != github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.release && 180 || 90 }}
    permissions:
      contents: read
    env:
      # Ubuntu's AppArmor policy lets Chrome start its sandbox, but not the runner's Chromium.
      KUBELOUPE_CHROMIUM: google-chrome
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version: "3.15"
      - uses: ./.github/actions/setup
      - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      - if: ${{ !inputs.release }}
        run: bash .ci/run
      - if: inputs.release
        run: cargo xtask release
