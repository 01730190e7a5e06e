name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 4 * * 1" # Spring Boot's releases need no commit here

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04 # tests use the servers among its packages
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        script:
          - run
          - long-tests
          - postgresql-17
          - newest-spring-boot
          - older-spring-boot
          - hashicorp-vault
          - mysql
          - rolling-upgrade
          - fuzz
          - model-faults
          - mutation
          - soak
          - release
    name: .ci/${{ matrix.script }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0 # rolling-upgrade builds the last release
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v2.0.2
        with:
          init-shell: none
      - run: .ci/${{ matrix.script }}
      - if: failure()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: test-reports-${{ matrix.script }}
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
          retention-days: 7

  other-systems:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    name: Quickstart and tests, ${{ matrix.system }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - run: .ci/quickstart
        shell: bash
      - run: mvn --batch-mode --no-transfer-progress verify # in PowerShell, on Windows

  site:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    name: Documentation, .ci/site
    env:
      REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: .ci/site
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: site
          path: target/site/
          retention-days: 7
