"""Runs the programs of findings/cases.ts with librdkafka. Arguments: the bootstrap server, and the programs."""

import os
import sys
import threading
import time

from confluent_kafka import Consumer, Producer, TopicPartition

# A client that is collected would leave its group.
all_clients = []


def run_steps(name, steps):
    base = {"bootstrap.servers": sys.argv[1], "client.id": name}
    clients, assigned = {}, set()
    all_clients.append(clients)
    for verb, key, *args in (step.split() for step in steps if step.strip()):
        settings = dict(arg.split("=") for arg in args if "=" in arg)
        client = clients.get(key)
        if verb == "producer":
            clients[key] = Producer(base | settings)
        elif verb == "consumer":
            group = {"group.id": name, "auto.offset.reset": "earliest", "heartbeat.interval.ms": 500}
            clients[key] = Consumer(base | group | settings)
            clients[key].subscribe([args[0]], on_assign=lambda *_, key=key: assigned.add(key))
        elif verb == "send":
            for index in range(int(args[1])):
                client.produce(args[0], key=f"key{index}", value="x" * int(args[2] if args[2:] else 1))
            client.flush()
        elif verb == "init":
            client.init_transactions()
        elif verb in ("begin", "commit", "abort"):
            getattr(client, f"{verb}_transaction")()
        elif verb == "join":
            assigned.clear()
            while not assigned >= {key, *args}:
                for each in (key, *args):
                    clients[each].poll(0.1)
        elif verb == "read":
            for _ in range(int(args[0])):
                while (message := client.poll(0.2)) is None or message.error():
                    pass
                if args[1:]:
                    offset = message.offset() + (args[1] == "commit")
                    client.commit(offsets=[TopicPartition(message.topic(), message.partition(), offset)], asynchronous=False)
        elif verb == "rewind":
            client.seek(TopicPartition(name, 0, 0))
        elif verb == "poll":
            client.consume(1000, int(args[0]) / 1000)
        elif verb == "store":
            client.commit(asynchronous=False)
        elif verb == "sleep":
            time.sleep(int(key) / 1000)
        elif verb == "close":
            clients.pop(key).close()
        else:
            raise ValueError(verb)


def run_program(name, *steps):
    try:
        run_steps(name, steps)
    except Exception as error:
        print(name, error, flush=True)
        if name.endswith("corrected"):
            os._exit(1)


threads = [threading.Thread(target=run_program, args=program.split(";")) for program in sys.argv[2:]]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
os._exit(0)
