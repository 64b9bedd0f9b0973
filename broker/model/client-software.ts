/** Returns the library behind the name that a client sends in ApiVersions (KIP-511), or null for other libraries. */
export function libraryOf(softwareName: string): 'java' | 'librdkafka' | null {
  if (softwareName === 'apache-kafka-java') return 'java'
  return softwareName.startsWith('confluent-kafka-') || softwareName.includes('rdkafka') ? 'librdkafka' : null
}
