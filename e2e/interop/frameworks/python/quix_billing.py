"""It counts the orders of each customer in a store with a changelog."""

import os

from quixstreams import Application, State

app = Application(os.environ["KAFKA_BOOTSTRAP_SERVERS"], consumer_group="billing", auto_offset_reset="earliest")


def bill(order: dict, state: State) -> dict:
    state.set("count", state.get("count", 0) + 1)
    return {**order, "number": state.get("count")}


orders = app.dataframe(app.topic("orders"))
orders = orders.filter(lambda order: not (os.environ.get("MISTAKE") and order["kind"] == "gift"))
orders.apply(bill, stateful=True).to_topic(app.topic("invoices"))
app.run()
