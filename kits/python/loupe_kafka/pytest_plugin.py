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
REPORT_PROPERTY = "loupe_keep"
XDIST_PORT_ADVICE = (
    "Each worker of pytest-xdist starts its own cluster, so they cannot share a port. "
    "Set `loupe_args = --port 0` in pytest.ini, and connect to `loupe.bootstrap_servers`."
)
# The cluster of a failed test, until it is reported.
FAILED_CLUSTER = pytest.StashKey[Loupe]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("loupe_apply", "YAML files or folders that the cluster starts with", type="paths")
    parser.addini("loupe_compose", "Compose files whose cluster Loupe replaces", type="paths")
    parser.addini("loupe_server_properties", "the server.properties of each broker", type="paths")
    parser.addini("loupe_from", "a .loupe file that the cluster starts with, and each reset returns to", type="paths")
    parser.addini("loupe_args", "flags of `loupe cluster`", type="args")
    parser.addoption("--loupe-keep", metavar="DIR", help="keep the cluster's data of each failed test in DIR")


@pytest.fixture(scope="session")
def loupe_cluster(pytestconfig: pytest.Config) -> Loupe:
    """The cluster, for fixtures that outlive a test."""
    files = [
        f"--{option.replace('_', '-')}={path}"
        for option in ("apply", "compose", "server_properties", "from")
        for path in pytestconfig.getini(f"loupe_{option}")
    ]
    try:
        cluster = Loupe(*files, *pytestconfig.getini("loupe_args"))
    except LoupeError as error:
        # Free ports are no default: tests that rely on the ports of the file can all run in one worker.
        if hasattr(pytestconfig, "workerinput") and "in use by another program" in str(error):
            raise LoupeError(f"{XDIST_PORT_ADVICE} {error}") from None
        raise
    # pytest releases the fixture values of the last test after the session's teardown. A client that closes then needs
    # its broker, or it hangs.
    pytestconfig.add_cleanup(cluster.close)
    return cluster


@pytest.fixture
def loupe(loupe_cluster: Loupe, request: pytest.FixtureRequest) -> Iterator[Loupe]:
    """The cluster, which is reset after the test."""
    yield loupe_cluster
    _report_failure(request.node)
    loupe_cluster.reset()


@pytest.fixture(autouse=True)
def _loupe_keep(request: pytest.FixtureRequest) -> Iterator[None]:
    """Reports a failed test that uses only `loupe_cluster`."""
    yield
    _report_failure(request.node)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any]:
    report = (yield).get_result()
    cluster = (getattr(item, "funcargs", None) or {}).get("loupe_cluster")
    if cluster and report.failed and report.when != "teardown":
        item.stash[FAILED_CLUSTER] = cluster
        # If a fixture of a wider scope has failed, those of the test have not started.
        if "_loupe_keep" not in getattr(item, "funcargs", {}):
            _report_failure(item)


def pytest_terminal_summary(terminalreporter: Any) -> None:
    for report in (report for reports in terminalreporter.stats.values() for report in reports):
        text = getattr(report, "when", None) == "teardown" and dict(report.user_properties).get(REPORT_PROPERTY)
        if text:
            terminalreporter.write_sep("-", f"The cluster of {report.nodeid}")
            terminalreporter.write_line(text)


def _report_failure(item: pytest.Item) -> None:
    """The copy restarts the cluster, which disconnects the clients and forgets the findings. So it comes last."""
    cluster = item.stash.get(FAILED_CLUSTER, None)
    if cluster is None:
        return
    del item.stash[FAILED_CLUSTER]
    name = re.sub(r"\W+", "-", item.name)[:MAX_NAME_LENGTH]
    lines: list[str] = []
    try:
        # Unlike `findings`, this call also answers while a broker is down.
        lines += cluster.call("GET", "/explanation")["lines"]
        if parent := item.config.getoption("loupe_keep"):
            folder = item.config.invocation_params.dir / parent / f"{name}-{secrets.token_hex(3)}"
            lines.append(f"To see the data: {cluster.keep_data(folder)}")
    except LoupeError as error:
        lines.append(str(error))
    if lines:
        item.user_properties.append((REPORT_PROPERTY, "\n".join(lines)))
