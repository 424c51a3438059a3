# Runs the long test tier weekly and on demand. Publishing does not wait for it.
name: Long tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    container:
      image: rust:1.100.1-bookworm
      options: --shm-size=1g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Quarto comes from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Test
        # The container runs as root, but HOME and the clone belong to the runner's user. Firefox does not start in
        # another user's HOME, and git does not read another user's repository.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run --long
