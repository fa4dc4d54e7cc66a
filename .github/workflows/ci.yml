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
    timeout-minutes: 40
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates python3
      - uses: actions/checkout@v4
      - run: .ci/run
