/**
 * Returns code examples that connect to a secured local cluster. The examples read the password from the environment
 * variable `KAFKA_PASSWORD`.
 */
import { formatShellCommand, kcatSecurityOptions } from '#logic/shell/shell-command'
import type { SnippetLanguage } from './snippets.ts'

export function securedSnippets(servers: string, folder: string): Readonly<Record<SnippetLanguage, string>> {
  const caCertPath = JSON.stringify(`${folder}/ca.pem`)
  const propertiesPath = `${folder}/client.properties`
  const serverList = servers
    .split(',')
    .map((server) => `"${server}"`)
    .join(', ')
  return {
    kcat: `kcat -b ${servers} -L \\
  ${kcatSecurityOptions(folder).join(' \\\n  ')}`,
    cli: `kafka-topics.sh --bootstrap-server ${servers} --list \\
  ${formatShellCommand(['--command-config', propertiesPath])}`,
    java: `var config = new Properties();
config.load(new StringReader(Files.readString(Path.of(${JSON.stringify(propertiesPath)}))));
config.put("bootstrap.servers", "${servers}");
var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());`,
    python: `import os
from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": "${servers}",
    "security.protocol": "SASL_SSL",
    "ssl.ca.location": ${caCertPath},
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.username": "admin",
    "sasl.password": os.environ["KAFKA_PASSWORD"],
})`,
    node: `import { readFileSync } from "node:fs"
import { Kafka } from "kafkajs"

const kafka = new Kafka({
  brokers: [${serverList}],
  ssl: { ca: readFileSync(${caCertPath}) },
  sasl: { mechanism: "scram-sha-512", username: "admin", password: process.env.KAFKA_PASSWORD },
})`,
    go: `authority, err := os.ReadFile(${caCertPath})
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
