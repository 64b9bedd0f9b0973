import { expect, it } from 'vitest'
import { readConnectorConfig } from './read-config.ts'

const config = { 'connector.class': 'A$B', 'start.lsn': '9007199254740993', password: '${file:/a:b}' }
const json = JSON.stringify(config).replace('"9007199254740993"', '9007199254740993')
const wrapped = `{"name":"shop",\n"config":${json}}`

it.each([
  ['JSON with a name, a BOM and CRLF', `\ufeff${wrapped.replace('\n', '\r\n')}`],
  ['a Markdown block', `\`\`\`json\n${wrapped}\n\`\`\``],
  [
    'properties',
    '# shop\r\nname = shop\r\nconnector.class=A$B\r\nstart.lsn: 9007199254740993\r\npassword=${file:/a:b}',
  ],
  [
    'curl with POST',
    `$ curl -i -X POST \\\n  -H "Content-Type:application/json" localhost:8083/connectors/ -d '${wrapped}'`,
  ],
  ['curl with PUT', `curl -X PUT http://localhost:8083/connectors/shop/config --data='${json}' | jq .`],
  ['curl with a here-document', `curl localhost:8083/connectors -d @- <<'END'\n${wrapped}\nEND`],
  [
    'CREATE CONNECTOR',
    `-- Step 1\ncreate source connector \`shop\` WITH ('connector.class' = 'A$B', "start.lsn" = 9007199254740993,\npassword = '\${file:/a:b}');`,
  ],
  ['a pipe to curl', `echo '${wrapped}' | curl -d @- localhost:8083/connectors`],
])('reads %s', (_, text) => {
  expect(readConnectorConfig(text, () => expect.unreachable())).toEqual({ name: 'shop', ...config })
})

it.each([
  ['', /no connector.class/],
  ['\r\n{"connector.class":"A",\r\n  }', /cannot be read at line 3, column 3/],
  ['{"connector.class":"A","topics":["a"]}', /topics must be a string/],
  ['// shop\n{"connector.class":"A"}', /line 1.*comments/],
  ['CREATE SINK CONNECTOR a WITH (', /cannot be read/],
  ['curl localhost:8083/connectors -d @shop.json', /no JSON/],
  [`curl x -d '{"connector.class":"'$CLASS'"}'`, /shell variable/],
])('says what is wrong with %j', (text, message) => {
  expect(() => readConnectorConfig(text, () => expect.unreachable())).toThrow(message)
})
