/** The syntaxes in which producers write a named secret. `OPEN` stands before it, and must stay readable. */

export const OPEN = 'readable'
const json = JSON.stringify
const xml = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
const python = (text: string) => `'${json(text).slice(1, -1).replaceAll("'", "\\'")}'`

/** Between its two parts, a secret has a character that could be taken for its end. */
export const SECRETS = [
  '',
  ' ',
  ',',
  ', x=',
  ';',
  '}',
  ')',
  '), ',
  '(',
  ']',
  '"',
  "'",
  "', ",
  '\\',
  '\n',
  '&',
  '<',
  '>',
  ':',
  '</a>',
].map((middle) => `Qhead${middle}Qtail`)

type Syntax = (name: string, secret: string) => string
type Shape = (name: string, secret: string) => unknown

export const XML: Syntax[] = [
  (n, s) => `<Doc><Id>${OPEN}</Id><${n}>${xml(s)}</${n}></Doc>`,
  (n, s) =>
    `<?xml version="1.0"?>\n<a:Doc xmlns:a="urn:a" id="${OPEN}">\n <a:${n} lang="de">${xml(s)}</a:${n}>\n</a:Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n}><${n}>1</${n}><Part>${xml(s)}</Part></${n}></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n}><![CDATA[</${n}>${s}]]></${n}></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><${n} value="${xml(s)}"/></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><entry key="${n}">${xml(s)}</entry></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><p value="${xml(s)}" name="${n}"/></Doc>`,
  (n, s) => `<dict id="${OPEN}"><key>${n}</key><string>${xml(s)}</string></dict>`,
  (n, s) => `<dict><key>id</key><string>${OPEN}</string><key>${n}</key><string>${xml(s)}</string></dict>`,
  (n, s) => `<p id="${OPEN}"><name>${n}</name><type>string</type><value>${xml(s)}</value></p>`,
  (n, s) => `<p id="${OPEN}"><name><![CDATA[${n}]]></name><value><![CDATA[${s}]]></value></p>`,
  (n, s) => `<p id="${OPEN}"><a:value>${xml(s)}</a:value><at>1</at><a:key> ${n} </a:key></p>`,
  (n, s) => `<Doc id="${OPEN}"><property name="${n}"><list><item>${xml(s)}</item></list></property></Doc>`,
  (n, s) =>
    `<Doc id="${OPEN}"><Attribute Name="${n}"><AttributeValue>${xml(s)}</AttributeValue></Attribute></Doc>`,
  (n, s) => `<Doc id="${OPEN}"><entry><string>${n}</string><string>${xml(s)}</string></entry></Doc>`,
]

export const TEXTS: Syntax[] = [
  ...XML,
  (n, s) => `<Doc id="${OPEN}" ${n}="${xml(s)}"/>`,
  (n, s) => `<Body id="${OPEN}">${xml(`<${n}>${xml(s)}</${n}>`)}</Body>`,
  (n, s) => `Call ${OPEN} failed with <Doc><${n}>${xml(s)}</${n}></Doc>`,
  (n, s) => `Struct{id=${OPEN},after=Struct{${n}=${s}},op=c}`,
  (n, s) => `User(id=${OPEN}, ${n}=${s}, age=3)`,
  (n, s) => `User{id='${OPEN}', ${n}='${s}'}`,
  (n, s) => `{'id': '${OPEN}', '${n}': ${python(s)}, 'ok': True}`,
  (n, s) => `{'id': '${OPEN}', '${n}': b${python(s)}}`,
  (n, s) => `[('id', '${OPEN}'), ('${n}', ${python(s)})]`,
  (n, s) => `{'id': '${OPEN}', 'all': [{'k': '${n}', 'v': ${python(s)}}]}`,
  (n, s) => `{'id': '${OPEN}', 'all': [{'value': ${python(s)}, 'name': '${n}'}]}`,
  (n, s) => `${OPEN} RecordHeader(key = ${n}, value = ${s})`,
  (n, s) => `${OPEN} Pair(value=${s}, key=${n})`,
  (n, s) => `Row(id=${OPEN}, pair=Pair(value=${s}, name=${n}))`,
  (n, s) => `level=${OPEN} ${n}=${json(s)} took=3ms`,
  (n, s) => `id=${OPEN};${n}=${s};timeout=3`,
  ...['N', 'user[N]', 'user%5BN%5D'].map(
    (form): Syntax =>
      (n, s) =>
        `GET /login?id=${OPEN}&${form.replace('N', n)}=${encodeURIComponent(s)}&page=2`,
  ),
  (n, s) => `id: ${OPEN}\n${n}: ${s}\nage: 3`,
  (n, s) => `id: "${OPEN}" ${n} { part: ${json(s)} }`,
  (n, s) => `{:id=>"${OPEN}", :${n}=>${json(s)}}`,
  (n, s) => `Map(id -> ${OPEN}, ${n} -> ${s})`,
  (n, s) => `{:id "${OPEN}", :${n} ${json(s)}}`,
  (n, s) => `a:2:{s:2:"id";s:8:"${OPEN}";s:${n.length}:"${n}";s:${s.length}:"${s}";}`,
  (n, s) => `${OPEN} Detail: Key (shop, ${n})=(7, ${s}) already exists.`,
  (n, s) => `INSERT INTO ${OPEN} ("id","${n}") VALUES (7,'${s}')`,
  (n, s) => `${OPEN} {'type': '${n}', 'status': 'new', 'value': ${python(s)}}`,
  (n, s) => `id: ${OPEN}\nenv:\n- name: A\n  value: b\n- name: ${n}\n  value: ${s}`,
  (n, s) => `${OPEN} [{'value': ${python(s)}, 'meta': {'a': 1}, 'key': '${n}'}]`,
  (n, s) => `id=${OPEN} msg=${json(`Header(key=${n}, value=${s})`)}`,
  (n, s) => `${OPEN} https://${n}:80${encodeURIComponent(s)}@host/`,
  (n, s) => `java -Did=${OPEN} -D${n}=${s}`,
  (n, s) => `run --id ${OPEN} --${n} ${s}`,
  (n, s) => `{"id": "${OPEN}", ${n}: ${json(s)},}`,
  (n, s) => `{"id": "${OPEN}" "${n}": ${json(s)}}`,
  (n, s) => `{"id": "${OPEN}", "${n}": ${s.replace(/[,}\]]/, ' ')}}`,
  (n, s) => `[INFO] ${OPEN} ${n}=${json({ part: s })}`,
  (n, s) => `[INFO] ${OPEN} body=${json(json({ [n]: s }))}`,
]

export const LISTS: Shape[] = [
  (n, s) => [[n, s]],
  (n, s) => ['--id', '1', `--${n}`, s],
  (n, s) => [{ name: n, values: [s] }],
  (n, s) => [{ key: n, vType: 'STRING', vStr: s, vLong: null }],
  (n, s) => [{ op: 'replace', path: `/${n}`, value: s }],
  (n, s) => [{ field: n, old: s, new: s, by: 7 }],
  (n, s) => ({
    value: s,
    ...Object.fromEntries('abcdefghij'.split('').map((name) => [name, name])),
    name: n,
  }),
]

/** Only the text says that these are pairs. The screen hides them if the name is that of a credential, and a rule of a copy does not. */
export const GUESSED_LISTS: Shape[] = [
  (n, s) => [{ Feld: n, Wert: s }],
  (n, s) => [{ content: s, what: n }],
  (n, s) => [{ type: n, number: s, isPrimary: true }],
  (n, s) => ({ what: n, content: s }),
  (n, s) => ['Host', 'example.org', n, s],
]

export const GUESSED_TEXTS: Syntax[] = [
  (n, s) => `${OPEN} {'what': '${n}', 'content': ${python(s)}}`,
  (n, s) => `<Doc id="${OPEN}"><what>${n}</what><is>${xml(s)}</is></Doc>`,
]
