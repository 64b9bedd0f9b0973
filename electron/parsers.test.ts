import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { type FuzzedParser, fuzzParser } from '#broker/base/testing/fuzz-parser'
import { PayloadError } from '#broker/data/payload-error'
import { xmlCodec } from '#broker/data/serde/formats/xml'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { AppError } from '#contract/errors'
import { indentXml } from '#logic/records/xml-text'
import { parseResetTarget } from './cli/read-cluster.ts'
import { parseFilters } from './cli/records/read-records.ts'
import { readPastedResources } from './engines/config-files/read-files.ts'
import { splitCommand } from './engines/project/compose-merge.ts'
import { Notes } from './engines/project/notes.ts'
import { readCompose, readProperties } from './engines/project/read-sources.ts'
import { parseEnvFile } from './engines/project/variables.ts'
import { compilePredicate } from './engines/read/filters/predicate.ts'
import { parseMatch } from './services/audit/parse-match.ts'
import { readConnectorConfig } from './services/connect/read-config.ts'
import { readFlinkStatements } from './services/ksql/remote/flink-statements.ts'
import { parseJsonText } from './services/schemas/json-text.ts'

const folder = createTemporaryFolder()

function writeFile(text: string): string[] {
  const file = path.join(folder, 'input')
  fs.writeFileSync(file, text)
  return [file]
}

function readComposeText(text: string): unknown {
  return readCompose({ paths: writeFile(text) }, new Map(), new Notes())
}

const COMPOSE = `services:
  kafka:
    image: apache/kafka:\${TAG:-3.9.0}
    ports: ["127.0.0.1:9092-9093:9092-9093/tcp"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: A://localhost:9092,B://kafka:29092
      KAFKA_CREATE_TOPICS: a:1:1,b:2:1:compact
  init:
    image: apache/kafka
    depends_on: [kafka]
`
const CREATE = 'kafka-topics --bootstrap-server kafka:29092 --create --topic'

const PARSERS: Readonly<Record<string, FuzzedParser>> = {
  'Compose files': {
    parse: readComposeText,
    refusal: AppError,
    length: 10_000,
    samples: [COMPOSE],
    kept: [['a: ["', '\\"', '']],
  },
  'Compose scripts': {
    parse: (script) =>
      readComposeText(
        `${COMPOSE}    command: ${JSON.stringify(['bash', '-c', script.replaceAll('$', '$$$$')])}`,
      ),
    refusal: AppError,
    length: 4_000,
    samples: [
      `v=a:1; for t in x{1..3} "\${v%%:*}" \${v//a/b}; do ${CREATE} $t --partitions $((2 * (1 + 1))) --config a=b; done`,
      `f() { if [[ $1 == a* && ! -z $1 ]] || [ a = b ]; then ${CREATE} "$(echo $1 | cut -d: -f1 | tr a-z A-Z)"; fi; }; f a`,
      `cat <<E > /a\nb c\nE\nwhile read -r a b; do case $a in b|*c) (printf '%s-%02d' $a 1 | sed 's/a/b/' | grep -q b);; esac; done < /a`,
      `[[ ${'a'.repeat(60)} == ${'*a'.repeat(20)}*b ]]`,
    ],
    kept: [
      ['echo "', '$[', '1', ']', '"'],
      ['echo $((', '!', '1))'],
    ],
  },
  'Compose commands': { parse: splitCommand, samples: [`sh -c "a \\"b\\"" 'c d' e\\ f; g`] },
  '.env files': {
    parse: (text) => parseEnvFile(text, new Map(), new Map()),
    samples: ['export A="a\\n$B" # c\nB=${A:-${C-d}} # e\nC=\'f\'\nD\n'],
    kept: [
      ['A=', '${', ''],
      ['', 'A№=$B\n', ''],
    ],
  },
  'server.properties': {
    parse: (text) => readProperties(writeFile(text), new Map(), new Notes()),
    refusal: AppError,
    samples: ['node.id=1\nlisteners=A://:9092,B://[::1]:9093\nlog.dirs=${env:DIR}\n'],
  },
  'connector configs': {
    parse: (text) => readConnectorConfig(text, readPastedResources),
    refusal: AppError,
    samples: [
      '```\nname=a\nconnector.class=B\n```',
      `curl -X PUT localhost:8083/connectors/a/config -d '{"connector.class": "B", "c": 1}'`,
      'curl -d @- <<EOF\n{"config": {"connector.class": "B"}}\nEOF',
    ],
  },
  'JavaScript conditions': {
    parse: compilePredicate,
    refusal: AppError,
    length: 10_000,
    samples: [
      'value.id === 12345678901234567890 && (value.lines.some((line) => -line.n * 2 > 1) || /a+/.test(`${key}`))',
      'const { a } = value; if (a?.[0]) { return !headers.b } return a ? [1] : null',
    ],
  },
  'options of commands': {
    parse: (text) => [parseFilters([text], false), parseResetTarget(text)],
    refusal: AppError,
    samples: ['2026-03-01T09:15:00Z', 'group:a', '12', '[02/Mar/2026:10:00:00 +0000]', 'Mar 2, 2026 @ 10:00'],
  },
  'matches of an audit': {
    parse: (text) => parseMatch(text),
    length: 20_000,
    refusal: AppError,
    samples: ["in.key = out.value.id AND lower(in.value.a) = (out.key) AND out.value.b <> 'c'"],
  },
  'Flink scripts': {
    parse: readFlinkStatements,
    length: 20_000,
    samples: [
      'USE CATALOG a; CREATE TEMPORARY TABLE a.`b` (c INT); EXECUTE STATEMENT SET BEGIN INSERT INTO b SELECT 1; END;',
    ],
  },
  XML: {
    parse: (text) => [indentXml(text), xmlCodec.decode(Buffer.from(text))],
    refusal: PayloadError,
    length: 20_000,
    samples: [
      `<?xml version="1.0"?><!DOCTYPE a><p:a xmlns:p="u" b='&#65;'><!--c--><d/>e<![CDATA[<]]><?f g?></p:a>`,
    ],
  },
  'JSON of schemas': {
    parse: parseJsonText,
    refusal: PayloadError,
    samples: ['{"type": ["null", {"a": -1.5e3}], /* c */ "doc": "\\u00e9\\""} // d'],
    kept: [['/**/"', '\\"', '']],
  },
}

it.each(Object.entries(PARSERS))('no text crashes or freezes the parser of %s', (_, parser) => {
  expect(fuzzParser(parser)).toEqual([])
})

it('refuses a nesting that is too deep for the stack', () => {
  const depth = 50_000
  expect(() => compilePredicate(`${'['.repeat(depth)}${']'.repeat(depth)}`)).toThrow('nested too deeply')
  expect(() => readComposeText(`${'- '.repeat(depth / 5)}a\nb`)).toThrow('nested too deeply')
})
