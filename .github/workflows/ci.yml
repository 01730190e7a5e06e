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
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
        script: [run]
        include:
          - java: 17
            script: newest-spring-boot
          - java: 17
            script: older-spring-boot
          - java: 17
            script: hashicorp-vault
          - java: 17
            script: mysql
          - java: 17
            script: quickstart
    name: Java ${{ matrix.java }}, .ci/${{ matrix.script }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - if: contains(fromJSON('["run", "hashicorp-vault", "mysql"]'), matrix.script)
        uses: mamba-org/setup-micromamba@v2.0.2
        with:
          init-shell: none
      - run: .ci/${{ matrix.script }}
      - if: failure()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: test-reports-java-${{ matrix.java }}-${{ matrix.script }}
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
          retention-days: 7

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
