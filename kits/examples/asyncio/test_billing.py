async def test_bills_an_order(loupe, application):
    await loupe.wait_until_assigned_async("billing")
    await loupe.produce_async("orders", "lamp")
    [invoice] = await loupe.wait_for_records_async("invoices")
    assert invoice.value == "invoice for lamp"
    await loupe.wait_until_caught_up_async("billing")
    assert loupe.findings("serious") == []
