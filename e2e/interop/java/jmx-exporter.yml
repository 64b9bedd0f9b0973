# Rules that give the same series names as the Kafka examples of jmx_exporter. The first matching rule applies.
lowercaseOutputName: true
rules:
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)PerSec><>Count:', name: kafka_$1_$2_$3_total, type: COUNTER }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)PerSec, ([^=]+)=([^,]+)><>Count:', name: kafka_$1_$2_$3_total, type: COUNTER, labels: { "$4": "$5" } }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)PerSec, ([^=]+)=([^,]+), ([^=]+)=([^,]+)><>Count:', name: kafka_$1_$2_$3_total, type: COUNTER, labels: { "$4": "$5", "$6": "$7" } }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)><>Count:', name: kafka_$1_$2_$3_count, type: COUNTER }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)><>Value:', name: kafka_$1_$2_$3, type: GAUGE }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+), ([^=]+)=([^,]+)><>Value:', name: kafka_$1_$2_$3, type: GAUGE, labels: { "$4": "$5" } }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+)><>(\d+)thPercentile:', name: kafka_$1_$2_$3, type: GAUGE, labels: { quantile: "0.$4" } }
  - { pattern: 'kafka\.(\w+)<type=([^,]+), name=([^,]+), ([^=]+)=([^,]+)><>(\d+)thPercentile:', name: kafka_$1_$2_$3, type: GAUGE, labels: { "$4": "$5", quantile: "0.$6" } }
  - { pattern: 'kafka\.server<type=([^>]+)><>([a-z-]+)-total:', name: kafka_server_$1_$2_total, type: COUNTER }
  - { pattern: 'kafka\.server<type=([^>]+)><>([a-z-]+):', name: kafka_server_$1_$2, type: GAUGE }
