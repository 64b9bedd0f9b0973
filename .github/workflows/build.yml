name: Build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm run build
      - run: npx --no-install playwright install --with-deps chromium
      - run: npm test

  slow-tests:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run build
      - run: npx --no-install playwright install --with-deps chromium
      - name: Run a part of the slow tier, with its servers and Electron
        env:
          LOUPE_REQUIRE_TOOLS: '1'
          LOUPE_SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: |
          sudo apt-get install -y xvfb
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          node_modules/.bin/node node_modules/electron/install.js
          eval "$(.ci/install gate)"
          npm run test:slow

  # A version and a run by hand get every suite. A pull request gets those that guard what it changes.
  release-tests:
    if: github.event_name != 'push' || github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run build
      - run: npx --no-install playwright install --with-deps chromium
      - name: Run a part of the release tier, with the installers
        env:
          LOUPE_SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          LOUPE_TEST_INSTALLERS: '1'
        run: |
          sudo apt-get install -y xvfb
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          node_modules/.bin/node node_modules/electron/install.js
          .ci/run release ${GITHUB_BASE_REF:+--since "origin/$GITHUB_BASE_REF"}

  installers:
    if: github.ref_type == 'tag'
    needs: [test, slow-tests, release-tests]
    strategy:
      matrix:
        os: [ubuntu-24.04, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - run: npm run build
      - name: Import Apple's certificate
        if: runner.os == 'macOS'
        env:
          CERTIFICATE: ${{ secrets.APPLE_CERTIFICATE }}
          PASSWORD: ${{ secrets.APPLE_CERTIFICATE_PASSWORD }}
        run: |
          [ -n "$CERTIFICATE" ] || exit 0
          keychain="$RUNNER_TEMP/signing.keychain-db"
          base64 --decode <<<"$CERTIFICATE" >"$RUNNER_TEMP/apple.p12"
          security create-keychain -p "$PASSWORD" "$keychain"
          security set-keychain-settings -t 3600 "$keychain"
          security unlock-keychain -p "$PASSWORD" "$keychain"
          security import "$RUNNER_TEMP/apple.p12" -k "$keychain" -P "$PASSWORD" -T /usr/bin/codesign
          security set-key-partition-list -S apple-tool:,apple: -k "$PASSWORD" "$keychain"
          security list-keychains -d user -s "$keychain"
      - name: Write the Windows certificate
        id: windows
        if: runner.os == 'Windows'
        env:
          CERTIFICATE: ${{ secrets.WINDOWS_CERTIFICATE }}
        run: |
          [ -n "$CERTIFICATE" ] || exit 0
          base64 --decode <<<"$CERTIFICATE" >"$RUNNER_TEMP/windows.pfx"
          echo "file=$RUNNER_TEMP/windows.pfx" >>"$GITHUB_OUTPUT"
      - run: npm run installers
        env:
          LOUPE_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
          LOUPE_UPDATE_URL: ${{ vars.LOUPE_UPDATE_URL }}
          APPLE_SIGNING_IDENTITY: ${{ runner.os == 'macOS' && secrets.APPLE_SIGNING_IDENTITY || '' }}
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
          WINDOWS_CERTIFICATE_FILE: ${{ steps.windows.outputs.file }}
          WINDOWS_CERTIFICATE_PASSWORD: ${{ runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
          WINDOWS_CERTIFICATE_SHA1: ${{ runner.os == 'Windows' && vars.WINDOWS_CERTIFICATE_SHA1 || '' }}
          WINDOWS_PUBLISHER_NAME: ${{ vars.WINDOWS_PUBLISHER_NAME }}
      - name: Verify the signature of the Mac bundle
        if: runner.os == 'macOS'
        run: codesign --verify --deep --strict --verbose=2 out/Loupe-darwin-*/Loupe.app
      - name: Start the packaged app
        if: runner.os != 'Linux'
        run: npx --no-install playwright test --project packaged start.spec.ts
      - run: npm pack --pack-destination out/installers
        if: runner.os == 'Linux'
      - name: Keep the update files of the two Macs apart
        if: matrix.os == 'macos-15-intel'
        run: '[ ! -f out/installers/latest-mac.yml ] || mv out/installers/latest-{mac,intel}.yml'
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          if-no-files-found: error
          path: |
            out/installers/[Ll]oupe-*
            out/installers/latest*.yml

  archives:
    if: github.ref_type == 'tag'
    needs: [test, slow-tests, release-tests]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm run archives -- all
      - uses: actions/upload-artifact@v4
        with:
          name: archives
          if-no-files-found: error
          path: out/archives/*

  release:
    needs: [installers, archives]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          path: files
          merge-multiple: true
      - name: List both Macs in one update file
        working-directory: files
        run: |
          [ -f latest-intel.yml ] || exit 0
          yq -i '.files += load("latest-intel.yml").files' latest-mac.yml
          rm latest-intel.yml
      - name: Attach the files to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" files/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" files/* --verify-tag --generate-notes
          fi
