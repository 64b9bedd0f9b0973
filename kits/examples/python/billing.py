"""The application under test: it writes an invoice for each order."""

from threading import Event

from confluent_kafka import Consumer, Producer

MAX_ATTEMPTS = 3


def run(bootstrap_servers: str, stop: Event) -> None:
    settings = {"bootstrap.servers": bootstrap_servers, "client.id": "billing"}
    consumer = Consumer({**settings, "group.id": "billing", "enable.auto.commit": False, "fetch.wait.max.ms": 50})
    producer = Producer({**settings, "enable.idempotence": True})
    consumer.subscribe(["orders"])
    while not stop.is_set():
        order = consumer.poll(0.05)
        if order is not None and order.error() is None:
            send(producer, b"invoice for " + order.value())
            consumer.commit(order, asynchronous=False)
    consumer.close()


def send(producer: Producer, invoice: bytes) -> None:
    errors = []
    for _ in range(MAX_ATTEMPTS):
        producer.produce("invoices", invoice, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if errors[-1] is None:
            return
    raise RuntimeError(errors)
