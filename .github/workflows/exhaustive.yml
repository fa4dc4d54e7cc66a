# All cases of all tests. On each push, ci.yml runs only samples of the expensive ones.
name: Exhaustive tests

on:
  schedule:
    - cron: '17 2 * * 0' # on Sundays
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command:
          - test --exhaustive --part 1/6
          - test --exhaustive --part 2/6
          - test --exhaustive --part 3/6
          - test --exhaustive --part 4/6
          - test --exhaustive --part 5/6
          - test --exhaustive --part 6/6
          - test --exhaustive --postgresql
          - lint
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=2g
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates python3
      - uses: actions/checkout@v4
      - run: python3 manage.py ${{ matrix.command }}
