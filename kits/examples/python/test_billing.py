from threading import Event, Thread

import billing
import pytest


@pytest.fixture
def application(loupe):
    stop = Event()
    thread = Thread(target=billing.run, args=(loupe.bootstrap_servers, stop))
    thread.start()
    yield
    stop.set()
    thread.join()


def test_bills_once_after_a_refused_write(loupe, application):
    loupe.wait_until_assigned("billing")
    rule = loupe.add_fault(
        {
            "match": {"api": "Produce", "topic": "invoices"},
            "trigger": {"times": 1},
            "effect": {"error": "INVALID_RECORD"},
        }
    )
    loupe.produce("orders", "lamp")
    loupe.wait_until_caught_up("billing")
    assert [record.value for record in loupe.records("invoices")] == ["invoice for lamp"]
    assert loupe.call("GET", f"/faults/{rule['id']}")["hitCount"] == 1
    assert loupe.findings("serious") == []
