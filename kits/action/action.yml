name: Set up Loupe
description: Puts the loupe command of a release on the PATH.
inputs:
  token:
    description: A token that can read the release.
    default: ${{ github.token }}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        GH_REPO: ${{ github.action_repository }}
        TAG: ${{ github.action_ref }}
      run: |
        platform=$(echo "$RUNNER_OS-$RUNNER_ARCH" | tr '[:upper:]' '[:lower:]')
        archive="loupe-${TAG#v}-$platform.tar"
        cd "$RUNNER_TEMP"
        gh release download "$TAG" --pattern "$archive.*" --clobber
        tar -xf "$archive".*
        echo "$RUNNER_TEMP/loupe/bin" >>"$GITHUB_PATH"
