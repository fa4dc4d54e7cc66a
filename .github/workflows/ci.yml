name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, `.ci/run` installs Chromium, PostgreSQL, Redis, Caddy and kubectl by itself.
    container:
      image: debian:12
      options: --init --shm-size=2g
    timeout-minutes: 60 # the budget of .ci/run is 40
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates python3
      - uses: actions/checkout@v4
      - run: .ci/run

  # Known vulnerabilities in the locked packages
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      # Without --strict, a package that could not be looked up would count as safe.
      - name: pip-audit
        run: |
          status=0
          for lock in $(git ls-files '*requirements*.txt'); do
            echo "$lock"
            pipx run pip-audit==2.10.1 --strict --disable-pip --require-hashes -r "$lock" || status=1
          done
          exit "$status"
      - name: npm audit
        if: ${{ !cancelled() }}
        run: |
          status=0
          for lock in $(git ls-files '*package-lock.json'); do
            echo "$lock"
            npm audit --package-lock-only --prefix "$(dirname "$lock")" || status=1
          done
          exit "$status"
