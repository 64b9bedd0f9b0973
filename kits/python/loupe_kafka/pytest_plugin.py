"""The fixtures `loupe` and `loupe_cluster`. Each worker of pytest-xdist has its own cluster."""

from __future__ import annotations

import re
import secrets
from collections.abc import Generator, Iterator
from typing import Any

import pytest

from .cluster import Loupe
from .runtime import LoupeError

MAX_NAME_LENGTH = 60


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("loupe_apply", "YAML files or folders that the cluster starts with", type="paths")
    parser.addini("loupe_compose", "Compose files whose cluster Loupe replaces", type="paths")
    parser.addini("loupe_server_properties", "the server.properties of each broker", type="paths")
    parser.addini("loupe_from", "a .loupe file that the cluster starts with, and each reset returns to", type="paths")
    parser.addini("loupe_args", "flags of `loupe cluster`", type="args")
    parser.addoption("--loupe-keep", metavar="DIR", help="keep the cluster's data of each failed test in DIR")


@pytest.fixture(scope="session")
def loupe_cluster(pytestconfig: pytest.Config) -> Iterator[Loupe]:
    """The cluster, for fixtures that outlive a test."""
    files = [
        f"--{option.replace('_', '-')}={path}"
        for option in ("apply", "compose", "server_properties", "from")
        for path in pytestconfig.getini(f"loupe_{option}")
    ]
    with Loupe(*files, *pytestconfig.getini("loupe_args")) as cluster:
        yield cluster


@pytest.fixture
def loupe(loupe_cluster: Loupe) -> Iterator[Loupe]:
    """The cluster, which is reset after the test."""
    yield loupe_cluster
    loupe_cluster.reset()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    report = (yield).get_result()
    folder = item.config.getoption("loupe_keep")
    cluster = (getattr(item, "funcargs", None) or {}).get("loupe_cluster")
    if folder and cluster and report.failed and report.when != "teardown":
        name = re.sub(r"\W+", "-", item.name)[:MAX_NAME_LENGTH]
        try:
            text = cluster.keep_data(item.config.invocation_params.dir / folder / f"{name}-{secrets.token_hex(3)}")
        except LoupeError as error:
            text = str(error)
        report.sections.append(("To see the data of the cluster", text))
