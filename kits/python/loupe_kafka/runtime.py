"""Finds the archive that the wheel contains."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from importlib.metadata import version
from pathlib import Path

VERSION = version("loupe-kafka")


class LoupeError(Exception):
    """The cluster did not start, refused a call, or a wait timed out."""


def find_command(script: str) -> list[str]:
    folder = Path(os.environ.get("LOUPE_ARCHIVE") or Path(__file__).parent / "archive")
    node = folder / ("node.exe" if sys.platform == "win32" else "node")
    if not node.is_file():
        raise LoupeError(f"{folder} is not an unpacked Loupe archive for {sys.platform}.")
    found = json.loads((folder / "package.json").read_bytes())["version"]
    if found != VERSION:
        raise LoupeError(f"loupe-kafka is version {VERSION}, but the archive in {folder} is {found}.")
    return [str(node), str(folder / "dist" / "main" / script)]


def main() -> None:
    """The `loupe` command."""
    try:
        command = [*find_command("loupe.js"), *sys.argv[1:]]
    except LoupeError as error:
        sys.exit(f"loupe: {error}")
    if sys.platform == "win32":
        sys.exit(subprocess.call(command))
    os.execv(command[0], command)
