# Tests every push. If all tests pass, publishes the page from the main branch.
# In a fork, enable workflows once on the Actions tab, and choose "GitHub Actions" under Settings > Pages > Source.
name: Test and publish

on:
  push:
  workflow_dispatch:

permissions:
  contents: read
  pages: read

concurrency:
  group: pages-${{ github.ref }}

jobs:
  check:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # Steps that share a build share a job. A test in xtask checks that the jobs have every step of `.ci/run`.
        include:
          - name: lints
            steps: format,scripts,clippy
          - name: tests
            steps: native,wasm,doc,searches,tools
          - name: stories
            steps: page,size,e2e,firefox
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # On Debian the test command installs a browser automatically.
    container:
      image: rust:1.100.1-bookworm
      options: --shm-size=1g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Cache the compiled dependencies
        uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
          save-if: ${{ github.ref_name == github.event.repository.default_branch }}
      # Caches are saved in reverse order, so the tools are saved before rust-cache deletes them from target/.
      - name: Cache the installed tools
        uses: actions/cache@v6
        with:
          path: target/tools
          key: tools-${{ matrix.name }}-${{ hashFiles('Cargo.lock', 'crates/xtask/src/cargo_tools.rs') }}
      - name: Check
        env:
          STEPS: ${{ matrix.steps }}
        # The container runs as root, but HOME and the clone belong to the runner's user. Firefox does not start in
        # another user's HOME, and git does not read another user's repository.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run --only "$STEPS"
      - id: pages
        uses: actions/configure-pages@v6
        if: matrix.name == 'stories' && github.ref_name == github.event.repository.default_branch
      - name: Package
        if: steps.pages.outcome == 'success'
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
        run: HOME=/root cargo xtask package --built --address "$ADDRESS"
      - uses: actions/upload-pages-artifact@v5
        if: steps.pages.outcome == 'success'
        with:
          path: target/package-page

  publish:
    if: github.ref_name == github.event.repository.default_branch
    needs: check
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
