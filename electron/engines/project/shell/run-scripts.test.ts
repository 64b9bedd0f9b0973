/** Generated scripts against bash, in which `kafka-topics` is a function that prints its topic. */
import { execFileSync, spawnSync } from 'node:child_process'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { ComposeService } from '../compose-service.ts'
import { ServiceSetup } from '../steps/service-setup.ts'
import { Setup } from '../steps/setup.ts'

const ENVIRONMENT = { LIST: 'a:1  b:2', CSV: 'p,q,,r', N: '3', EMPTY: '' }
/** `mystery` is a program that Loupe does not know. Each script runs once for each of its answers. */
const STAND_INS = String.raw`
kafka-topics() { local IFS=' '; printf '%s\n' "$4 $6 $8" >&3; }
mystery() { echo "m$1"; return $(( (ANSWERS >> $1) & 1 )); }
export -f kafka-topics mystery`
const START = `v=s:0; n=2; items=(x "y z" w); declare -A sizes=([k]=4)
make() { kafka-topics --create --if-not-exists --topic "t-\${1//[^a-z0-9]/_}" --partitions "\${2:-1}" --config "c=$v"; }`

const pick = fc.constantFrom<string[]>
const word = pick(
  ...String.raw`x|"y z"|'$q'|$LIST|"$v"|$n|a\ b|$1|"$2"|"$@"|$#|$?|"$*"|{a,b}c|n{08..10}|$(echo "$v" w)|$((n * 2 + N))|$((7*24*3600*1000))|$(seq 2 $n)|$(basename /a/$n.b .b)`.split(
    '|',
  ),
  ...'{v}-1|{UNSET:-$N}|{EMPTY-d}|{EMPTY:-d e}|{v:+on}|{v%%:*}|{v#*:}|{v^^}|{#v}|{v:1:2}|{CSV//,/ }|{items[1]}|{items[@]}|{#items[@]}|{sizes[k]}|{!sizes[@]}|{@:2}'
    .split('|')
    .flatMap((text) => [`$${text}`, `"$${text}"`]),
  '$(echo "$v" | cut -d: -f2)',
  '$(echo $CSV | tr , " ")',
  `$(echo "$LIST" | grep -o '[a-z]:[0-9]*' | head -1)`,
  `$(echo "$v$LIST" | grep -oE '[0-9]+' | head -n 2)`,
  `$(echo "$LIST" | awk -F'b:' '/a:/ {print $2}')`,
  '$(printf "%s-%02d" a $n)',
)
const knownTest = pick(
  'true',
  'false',
  '[ "$v" = s:0 ]',
  '[ $n -gt 2 ]',
  '[ -z "$1" ]',
  '[ -n $EMPTY ]',
  '[ $EMPTY = a ]',
  '[ ! "$v" = a -a $n -lt 4 ]',
  '[[ $v == k* || $n -eq 3 ]]',
  '[[ $v =~ ^[a-m]:([0-9])$ ]]',
  '(( n % 2 ))',
  'echo "$v" | grep -q "^k"',
  '! test "$2"',
)
const knownStep = pick(
  'v=k:3',
  'export v="m:4"',
  'v+=x',
  'n=$((n + 1))',
  '((n++))',
  'items+=("$v")',
  'shift',
  'set -- p 5',
  'set -e',
  'set -u',
  'set -o pipefail',
  'IFS=: read -r v rest <<< "$LIST"',
  'IFS=, read -ra items <<< "$CSV"',
  'v=own:1 make prefixed $n',
  'out=$(make captured)',
  'bash -c \'kafka-topics --create --if-not-exists --topic "child$#" --partitions 1 --config "c=$v"\' zero one',
  'eval "v=e:$n"',
)

function generateScript(hasMystery: boolean) {
  const test = hasMystery
    ? fc.oneof(knownTest, pick('mystery 0', '[ "$(mystery 1 || echo no)" = m1 ]', '! mystery 1'))
    : knownTest
  const step = hasMystery
    ? fc.oneof(knownStep, pick('mystery 0', 'v=$(mystery 1 && echo y)', 'mystery 1 || n=7'))
    : knownStep
  const words = fc.array(word, { minLength: 1, maxLength: 2 }).map((list) => list.join(' '))
  const block = (depth: number, jumps: readonly string[]): fc.Arbitrary<string> => {
    const inner = (...more: string[]) => block(depth - 1, [...jumps, ...more])
    const fill = (template: string, ...parts: fc.Arbitrary<string>[]) =>
      fc
        .tuple(...parts)
        .map((texts) => template.replaceAll(/§(\d)/g, (_, index: string) => texts[Number(index)] ?? ''))
    const simple = [
      fill(
        'make §0',
        word.filter((text) => !/[ @{]|LIST|seq|^\$1/.test(text) || text.startsWith('"${v')),
      ),
      fill('make "p$n" $n'),
      step,
      fill('§0 && §1', test, pick(...jumps)),
    ]
    const compound = () => [
      fill('if §0; then\n§1\nelif §2; then\n§3\nfi', test, inner(), test, inner()),
      fill('§0 && { §1\n} || make or', test, inner()),
      fill('for t in §0; do make "$t"\n§1\ndone', words, inner('break', 'continue')),
      fill(
        `for ((i${depth} = 0; i${depth} < 2; i${depth}++)); do make c$i${depth}\n§0\ndone`,
        inner('break', 'continue'),
      ),
      fill(
        `w${depth}=0; while [ $w${depth} -lt 2 ] && §0; do w${depth}=$((w${depth} + 1))\n§1\ndone`,
        test,
        inner('break', 'continue'),
      ),
      fill(
        'while IFS=: read -r t p; do make "$t" $p\n§0\ndone <<END\nr:2\nr$n:3\nEND',
        inner('break', 'continue'),
      ),
      fill(
        `function f${depth} { local v="$v.l"\n§0\n}\nf${depth} §1`,
        block(depth - 1, ['return', 'return 1', 'exit']),
        words,
      ),
      fill('case $v in k*|m:?) §0\n;; *) §1\n;; esac', inner(), inner()),
      fill('( §0\n)', block(depth - 1, ['exit', 'exit 1'])),
      fill('echo u | while read t; do §0\ndone', block(depth - 1, ['exit', 'break'])),
    ]
    return fc
      .array(fc.oneof(...simple, ...(depth === 0 ? [] : compound())), { minLength: 1, maxLength: 3 })
      .map((list) => list.join('\n'))
  }
  return block(2, ['exit', 'exit 1']).map((body) => `${START}\n${body}\nmake last $n`)
}

function evaluate(script: string) {
  const fields = { command: ['bash', '-c', script, 'zero', 'one', '2'], environment: ENVIRONMENT }
  const service = new ComposeService('init', fields, {
    configs: {},
    secrets: {},
    variables: new Map(),
    unsetNames: new Set(),
    substitutions: [],
  })
  const setup = new Setup()
  const report = new ServiceSetup(
    service,
    {
      brokerIds: ['1'],
      hasAuthorizer: false,
      hostNames: [],
      strangerNames: [],
      serviceNames: [],
    },
    setup,
  )
    .describe()
    .join('\n')
  const topics = new Map(
    [...setup.topics.values()].map(({ name, partitionCount, configs }) => [
      name,
      `${partitionCount} c=${configs.get('c')}`,
    ]),
  )
  return { topics, doubts: setup.doubts, report }
}

/** One bash runs all scripts, because its start costs more than a script. */
function askBash(runs: readonly { readonly script: string; readonly answers: number }[]) {
  const quote = (text: string) => `'${text.replaceAll("'", String.raw`'\''`)}'`
  const lines = runs.map(
    ({ script, answers }) =>
      `(export ANSWERS=${answers}; set -- one 2; eval ${quote(script)}) 3>&1 >/dev/null 2>&1 </dev/null; echo END$?`,
  )
  const output = execFileSync('bash', ['--norc'], {
    input: [STAND_INS, ...lines].join('\n'),
    env: { PATH: process.env['PATH'], ...ENVIRONMENT },
    encoding: 'utf8',
  })
  return [...output.matchAll(/(.*?)END(\d+)\n/gs)].map(([, text = '', code]) => {
    const entries = [...text.matchAll(/^(\S+) (.*)$/gm)].map(
      ([, name = '', settings = '']) => [name, settings.trim()] as const,
    )
    // The first creation of a topic counts.
    return { topics: new Map(entries.toReversed()), code }
  })
}

const needsBash = skipUnless(
  spawnSync('bash', ['--norc', '-c', 'declare -A a']).status === 0,
  'bash 4 was not found',
)
const sample = (hasMystery: boolean) =>
  fc.sample(generateScript(hasMystery), {
    seed: pickSeed(),
    numRuns: caseCount(hasMystery ? 400 : 1_000),
  })

it(
  'creates exactly the topics that bash asks for, doubts none, and fails as bash does',
  needsBash,
  async () => {
    const scripts = await sample(false)
    const truths = askBash(scripts.map((script) => ({ script, answers: 0 })))
    for (const [index, script] of scripts.entries()) {
      const { topics, report } = evaluate(script)
      const truth = truths[index]
      const hasFailed = truth?.code !== '0' && topics.size > 0
      expect({ topics, report }, script).toEqual({
        topics: truth?.topics,
        report: hasFailed
          ? `It ends with the exit code ${truth?.code}, so any later command does not run.`
          : '',
      })
    }
  },
)

it(
  'doubts each topic that depends on an unknown program, whatever that program answers',
  needsBash,
  async () => {
    const runs = (await sample(true)).flatMap((script) =>
      [0, 1, 2, 3].map((answers) => ({ script, answers })),
    )
    const truths = askBash(runs)
    let certainCount = 0
    for (const [index, { script, answers }] of runs.entries()) {
      const { topics, doubts, report } = evaluate(script)
      const truth = truths[index]?.topics ?? new Map<string, string>()
      const message = `${script}\nanswers: ${answers}\n${report}`
      const certain = [...topics].filter(([name]) => !doubts.has(name))
      certainCount += certain.length
      if (doubts.size === 0) expect(topics, message).toEqual(truth)
      else expect(report, message).toContain('Doubtful')
      for (const [name] of certain) expect(truth.has(name), `${name} in ${message}`).toBe(true)
    }
    expect(certainCount).toBeGreaterThan(runs.length / 2)
  },
)

it.each([
  ['until kafka-topics --list; do sleep 1; done; make a', 't-a', ''],
  ['while ! curl -s registry:8081; do sleep 1; done; make a', 't-a', ''],
  ['make a; for t in a b; do kafka-topics --list | grep -qx t-$t || make $t 2; done', 't-a t-b', ''],
  ['make a; kafka-topics --delete --topic t-a; kafka-topics --describe --topic t-a || make b', 't-b', ''],
  ['make a; while true; do sleep 9; done; make b', 't-a', ''],
  ['if mystery; then make a; else make b; fi', 't-a', 'the topic t-b (not created), the topic t-a.'],
  [
    'for i in 1 2; do [ "$(curl x)" = up ] && break; [ $i = 2 ] && exit 1; done; make a',
    't-a',
    'the topic t-a.',
  ],
  [
    'set -e; kafka-topics --create --topic a; kafka-topics --create --topic a; make b',
    'a',
    'it exists already',
  ],
  ['source /other.sh; make a', 't-a', 'cannot evaluate the script /other.sh'],
  ['f() { f; }; make a; f', 't-a', 'more than 100 levels'],
  ['while true; do n=$((n + 1)); done', '', 'more than 50000 steps'],
  ['for i in 1 2 3 4 5 6 7 8 9; do v=$v$v$v$v$v; done', '', 'characters'],
  ...['ls /a', 'cat /a', 'echo 1 | jq -e .', 'kill -0 1', '{ false & wait $!; }'].map((test) => [
    `${test} && make a`,
    't-a',
    'Doubtful',
  ]),
  ['set -e; echo 1 >/tmp/a; ls /tmp/a; cat /tmp/a; make a & wait $!; make b', 't-a t-b', ''],
  ...['$(env | cut -d= -f2)', '${!TOPIC_*}', '$(set)'].map((list) => [
    `for t in ${list}; do make "$t"; done`,
    '',
    'a list of variables',
  ]),
  ['readonly p=1; p=2; make a', 't-a', 'the read-only variable p'],
  ['f() { echo a >&2; }; make "x$(f 2>&1)"; make "y$(f)"', 't-xa t-y', ''],
  ['exec >/tmp/a; echo a; make "x$(cat /tmp/a)"', 't-x', 'because of exec'],
  ['for t in; do true; done', '', 'a for loop without words'],
  ['make $(expr 6 \\* 7)', 't-42', ''],
  ['make a; if', 't-a', 'a syntax error'],
])('evaluates %s', (script, names, sentence) => {
  const { topics, report } = evaluate(`${START}\n${script}`)
  expect([...topics.keys()].join(' ')).toBe(names)
  expect(sentence === '' ? report : report.includes(sentence) || report).toBe(sentence !== '' || '')
})
