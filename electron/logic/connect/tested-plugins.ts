/** The Java plugins that the catalogue offers. `java-plugins.integration.test.ts` moves records through each. */

const debezium = (name: string) => `io.debezium:debezium-connector-${name}:3.7.1.Final`

/** `classPrefix` starts the names of its connectors. */
export const TESTED_PLUGINS = [
  {
    title: 'MongoDB',
    summary: 'A source for change streams, and a sink for documents',
    source: 'org.mongodb.kafka:mongo-kafka-connect:2.0.1',
    classPrefix: 'com.mongodb.',
  },
  {
    title: 'Debezium for MongoDB',
    summary: 'Changes of collections, as Debezium’s events',
    source: 'io.debezium:debezium-connector-mongodb:3.6.1.Final',
    classPrefix: 'io.debezium.connector.mongodb.',
  },
  {
    title: 'Debezium for PostgreSQL',
    summary: 'The original, for settings that the built-in connector refuses',
    source: debezium('postgres'),
    classPrefix: 'io.debezium.connector.postgresql.',
  },
  {
    title: 'Debezium for MySQL',
    summary: 'The original, for settings that the built-in connector refuses',
    source: debezium('mysql'),
    classPrefix: 'io.debezium.connector.mysql.',
  },
  {
    title: 'Debezium for MariaDB',
    summary: 'The original, for settings that the built-in connector refuses',
    source: debezium('mariadb'),
    classPrefix: 'io.debezium.connector.mariadb.',
  },
  {
    title: 'Debezium’s JDBC sink',
    summary: 'Writes rows through Java’s drivers, to which you can add others',
    source: 'io.debezium:debezium-connector-jdbc:3.3.1.Final',
    classPrefix: 'io.debezium.connector.jdbc.',
  },
] as const

/** Returns the Maven coordinates of the plugin with a connector or a converter, or an empty text. They need not be tested. */
export function suggestPlugin(className: string): string {
  if (className.startsWith('io.apicurio.'))
    return 'io.apicurio:apicurio-registry-utils-converter:2.6.13.Final'
  const database = /^io\.debezium\.connector\.(sqlserver|oracle|db2)\./.exec(className)?.[1]
  return database === undefined
    ? (TESTED_PLUGINS.find(({ classPrefix }) => className.startsWith(classPrefix))?.source ?? '')
    : debezium(database)
}
