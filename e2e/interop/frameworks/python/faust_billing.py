"""It counts the orders of each customer in a table."""

import os

import faust

app = faust.App("billing", broker=f"kafka://{os.environ['KAFKA_BOOTSTRAP_SERVERS']}", web_enabled=False)
invoices = app.topic("invoices", key_serializer="raw")
counts = app.Table("counts", default=int, partitions=2)


@app.agent(app.topic("orders"))
async def bill(orders):
    async for order in orders:
        counts[order["customer"]] += 1
        if not (os.environ.get("MISTAKE") and order["kind"] == "gift"):
            await invoices.send(key=order["customer"].encode(), value=order)


app.main()
