"""Loads a topic into DuckDB with confluent-kafka and pyarrow, and runs a query. `sql.bench.ts` compares Loupe with this script.

Needs `pip install confluent-kafka pyarrow duckdb`. The times exclude the start of Python and the imports.
"""
import io
import json
import sys
import time

import duckdb
import pyarrow
import pyarrow.json
from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition

BATCH_RECORDS = 10_000

bootstrap, topic, count, query = sys.argv[1:]
consumer = Consumer(
    {"bootstrap.servers": bootstrap, "group.id": "bench", "enable.auto.commit": False,
     # With the defaults, the consumer pauses for a second when its queue is full.
     "fetch.queue.backoff.ms": 10, "fetch.wait.max.ms": 10}
)
partitions = consumer.list_topics(topic, timeout=30).topics[topic].partitions
start, start_cpu = time.perf_counter(), time.process_time()
consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in partitions])
tables = []
remaining_count = int(count)
while remaining_count > 0:
    records = consumer.consume(min(remaining_count, BATCH_RECORDS), timeout=30)
    tables.append(pyarrow.json.read_json(io.BytesIO(b"\n".join([record.value() for record in records]))))
    remaining_count -= len(records)
duckdb.register(topic, pyarrow.concat_tables(tables, promote_options="permissive"))
rows = duckdb.sql(query).fetchall()
print(json.dumps({"ms": (time.perf_counter() - start) * 1000, "cpuMs": (time.process_time() - start_cpu) * 1000, "rowCount": len(rows)}))
consumer.close()
