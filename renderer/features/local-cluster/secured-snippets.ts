/** Client settings for a secured local cluster. The clients read the password from KAFKA_PASSWORD. */
import { kcatOptionsOf, shellCommand } from '#contract/shell-command'
import type { SnippetLanguage } from './snippets.ts'

export function securedSnippets(servers: string, folder: string): Readonly<Record<SnippetLanguage, string>> {
  const authority = JSON.stringify(`${folder}/ca.pem`)
  const properties = `${folder}/client.properties`
  const serverList = servers
    .split(',')
    .map((server) => `"${server}"`)
    .join(', ')
  return {
    kcat: `kcat -b ${servers} -L \\
  ${kcatOptionsOf(folder).join(' \\\n  ')}`,
    cli: `kafka-topics.sh --bootstrap-server ${servers} --list \\
  ${shellCommand(['--command-config', properties])}`,
    java: `var config = new Properties();
config.load(new StringReader(Files.readString(Path.of(${JSON.stringify(properties)}))));
config.put("bootstrap.servers", "${servers}");
var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());`,
    python: `import os
from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": "${servers}",
    "security.protocol": "SASL_SSL",
    "ssl.ca.location": ${authority},
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.username": "admin",
    "sasl.password": os.environ["KAFKA_PASSWORD"],
})`,
    node: `import { readFileSync } from "node:fs"
import { Kafka } from "kafkajs"

const kafka = new Kafka({
  brokers: [${serverList}],
  ssl: { ca: readFileSync(${authority}) },
  sasl: { mechanism: "scram-sha-512", username: "admin", password: process.env.KAFKA_PASSWORD },
})`,
    go: `authority, err := os.ReadFile(${authority})
if err != nil {
	log.Fatal(err)
}
roots := x509.NewCertPool()
roots.AppendCertsFromPEM(authority)
client, err := kgo.NewClient(
	kgo.SeedBrokers(${serverList}),
	kgo.DialTLSConfig(&tls.Config{RootCAs: roots}),
	kgo.SASL(scram.Auth{User: "admin", Pass: os.Getenv("KAFKA_PASSWORD")}.AsSha512Mechanism()),
)`,
  }
}
