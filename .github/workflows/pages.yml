# Tests every push and checks its public API. If both pass, publishes the page from the main branch.
# In a fork, enable workflows once on the Actions tab, and choose "GitHub Actions" under Settings > Pages > Source.
name: Test and publish

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages-${{ github.ref }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # On Debian the test command installs a browser automatically.
    container:
      image: rust:1.95.0-bookworm
      options: --shm-size=1g
    steps:
      - uses: actions/checkout@v7
      # The container runs as root, but HOME belongs to the runner's user, and Firefox does not start there.
      - run: HOME=/root .ci/run
      - run: HOME=/root .ci/run --only firefox
      - uses: actions/upload-pages-artifact@v5
        if: github.ref_name == github.event.repository.default_branch
        with:
          path: dist

  api:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container:
      image: rust:1.95.0-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          # The public API is compared with that of the released commit.
          fetch-depth: 0
      # The clone belongs to the runner's user, and git does not read another user's repository.
      - run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run --only semver

  publish:
    if: github.ref_name == github.event.repository.default_branch
    needs: [test, api]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
