/**
 * Programs that write with the library and with the Python kit of a release. Each gets the release's folder as its argument,
 * and `{topics, written}` on stdin. It prints the records of each topic, by name.
 */

export const LIBRARY_PROGRAM = `
import fs from 'node:fs'
import { pathToFileURL } from 'node:url'
const folder = process.argv[2]
const main = JSON.parse(fs.readFileSync(folder + '/package.json')).exports['.']
const { startCluster } = await import(pathToFileURL(folder + '/' + (main.import ?? main.default)))
const { topics, written } = JSON.parse(fs.readFileSync(0))
const cluster = await startCluster({ brokers: 1, port: 0 })
const result = {}
for (const { topic, partitions, records } of topics) {
  await cluster.createTopic(topic, { partitions })
  if (records.length > 0) await cluster.produce(topic, records)
  await cluster.produce(topic, written)
  result[topic] = await cluster.records(topic)
}
await cluster.stop()
process.stdout.write(JSON.stringify(result))`

export const PYTHON_PROGRAM = `
import enum, json, os, sys
import loupe_kafka, loupe_kafka.cluster
loupe_kafka.cluster.find_command = lambda script: [os.environ["NODE"], f"{sys.argv[1]}/dist/main/{script}"]
class Status(str, enum.Enum):
    PAID = "paid"
given, result = json.load(sys.stdin), {}
with loupe_kafka.Loupe() as loupe:
    for each in given["topics"]:
        topic, path = each["topic"], f"/topics/{each['topic']}/records"
        loupe.create_topic(topic, each["partitions"])
        if each["records"]:
            loupe.call("POST", path, {"records": each["records"]})
        for record in given["written"]:
            loupe.produce(topic, record["value"], key=record["key"])
        loupe.produce(topic, {Status.PAID: [Status.PAID, None], True: 1.5, None: "é", 7: (1, 2)}, key="new-5", partition=0)
        result[topic] = loupe.call("GET", path)["records"]
print(json.dumps(result))`
