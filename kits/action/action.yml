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
      run: |
        platform=$(echo "$RUNNER_OS-$RUNNER_ARCH" | tr '[:upper:]' '[:lower:]')
        # The action's ref can be a commit or a branch. Its files always name their version.
        version=$(sed -n 's/^  "version": "\(.*\)",.*/\1/p' "$GITHUB_ACTION_PATH/../../package.json")
        archive="loupe-$version-$platform.tar"
        cd "$RUNNER_TEMP"
        gh release download "v$version" --pattern "$archive.*" --clobber
        tar -xf "$archive".*
        echo "$RUNNER_TEMP/loupe/bin" >>"$GITHUB_PATH"
