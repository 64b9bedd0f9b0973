import { expect, it } from 'vitest'
import { toPowerShell } from './powershell-command.ts'

it.each([
  [
    "kafka-topics.sh --topic 'a&b' \\\n --config a=1,b\ncurl -d @x",
    "kafka-topics.bat --topic '\"a&b\"' `\n --config 'a=1,b'\ncurl.exe -d '@x'",
  ],
  ['export KAFKA_PASSWORD=abc', "$env:KAFKA_PASSWORD = 'abc'"],
  ['kcat -X sasl.password="$KAFKA_PASSWORD"', 'kcat -X "sasl.password=$env:KAFKA_PASSWORD"'],
])('translates %j', (script, expected) => expect(toPowerShell(script)).toBe(expected))

it('keeps a redirection, and quotes the same sign as an argument', () => {
  expect(toPowerShell(`echo '>' > offsets.json\nkafka-delete-records.sh`)).toBe(
    `echo '>' > offsets.json\nkafka-delete-records.bat`,
  )
})
