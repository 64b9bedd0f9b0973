/** Installs the archive, the wheel and the jars as the guide says, and runs each example LOUPE_REPEATS times. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { TEST_SNIPPETS } from '#logic/shell/test-snippets'
import { KitProject } from './kit-project.ts'

const REPEATS = Number(process.env['LOUPE_REPEATS'] ?? 3)
const timeout = scaleTimeout(400_000)
const FAULT = JSON.stringify({
  match: { client: `it's "$x" \\u0022`, api: 'Produce' },
  effect: 'lose-answer',
})
/** No application runs in these tests. */
const expectNoHit = (snippet: string) => snippet.replace(' > 0', ' == 0')
const needs = (command: string) => ({
  timeout,
  ...skipUnless(spawnSync(command, { shell: true }).status === 0, `"${command}" fails`),
})

describe('without Node', {
  timeout,
  ...skipUnless(process.platform === 'linux', 'it runs on Linux only'),
}, () => {
  let project: KitProject
  const expectNoClusterAfter = async (command: string) => {
    expect(await project.run(`mkdir -p tmp; TMPDIR="$PWD/tmp" ${command} || true`)).toContain(
      'loupe-cluster-',
    )
    await expect
      .poll(() => fs.globSync('tmp/loupe-{cluster,services,command}-*', { cwd: project.folder }), {
        timeout: scaleTimeout(30_000),
      })
      .toEqual([])
  }

  beforeAll(() => {
    project = new KitProject()
    return project.unpack()
  }, timeout)
  afterAll(() => project.remove())

  it('has an archive of at most 70 MB', () => {
    const [archive = ''] = fs.globSync(path.join(project.folder, 'archives/*.tar.xz'))
    expect(fs.statSync(archive).size).toBeLessThan(70e6)
  })

  it('runs any command, with its exit code, and leaves nothing after a kill', async () => {
    project.write('fault.sh', TEST_SNIPPETS.curl(FAULT))
    await expect(project.run('loupe run --check -- sh -e fault.sh')).rejects.toThrow(
      /code 1: .*"hitCount":0/s,
    )
    await expect(project.run(`loupe run --keep-failed kept -- sh -c 'exit 7'`)).rejects.toThrow(
      /code 7.*loupe app --data-dir/s,
    )
    await expect(project.run('loupe run -- nothing')).rejects.toThrow(/code 127.*not found/)
    await expect(project.run('loupe run --apply none.yaml -- true')).rejects.toThrow(/code 1: .*none.yaml/)
    await expectNoClusterAfter(`loupe run -- sh -c 'ls tmp; kill -9 $PPID'`)
  })

  it('fails the check for a duplicate from before a reset', needs('kcat -V'), async () => {
    const fault = '{"match":{"api":"Produce"},"trigger":{"times":1},"effect":"lose-answer"}'
    project.write(
      'careless.sh',
      `${TEST_SNIPPETS.curl(fault).replace(/# Run your.*/, 'echo lamp | kcat -P -E -b $KAFKA_BOOTSTRAP_SERVERS -t orders')}
      call "$LOUPE_CONTROL_URL/reset" --json '{}'`,
    )
    await expect(project.run('loupe run --check -- sh -e careless.sh')).rejects.toThrow(
      /code 1: .*keptGroups.*serious: rdkafka/s,
    )
  })

  it('prints the warnings when the command fails', needs('kcat -V'), async () => {
    project.write('fails.sh', 'echo lamp | kcat -P -X acks=1 -b $KAFKA_BOOTSTRAP_SERVERS -t orders; exit 7')
    await expect(project.run('loupe run -- sh fails.sh')).rejects.toThrow(/code 7.*warning: rdkafka/s)
  })

  it('runs the Go example', needs('go version'), async () => {
    expect(
      await project.run(
        `cd go; gofmt -l .; loupe run --apply ../kafka.yaml --check -- go test -vet=all -count=${REPEATS}`,
      ),
    ).toMatch(/^PASS/)
  })

  it(
    'lints the Python kit, and runs its example in two workers',
    needs('python3 -m ensurepip --version'),
    async () => {
      await project.run(`python3 -m venv venv
      pip install archives/*.whl confluent-kafka==2.16.2 pytest==9.2.0 pytest-repeat==0.9.4 pytest-xdist==3.9.0 ruff==0.17.9 mypy==2.5.0
      ruff check --no-cache "$ROOT/kits"; ruff format --no-cache --check "$ROOT/kits"; mypy --strict "$ROOT/kits/python"`)
      project.write(
        'python/test_more.py',
        `${expectNoHit(TEST_SNIPPETS.pytest(FAULT))}
def test_exact(loupe):
    loupe.produce("orders", {"id": 2**63 - 1}, key=b"\\xff", headers=[("a", None), ("a", "é")])
    [record] = loupe.wait_for_records("orders", filter="id > 1")
    assert (record.offset, record.key, record.json(), record.headers) == (0, b"\\xff", {"id": 2**63 - 1}, [("a", None), ("a", "é")])
    loupe.create_topic("copies")
    loupe.produce("copies", {"id": 2**63 - 1})
    assert loupe.audit("orders", "copies", match="id")["summary"] == "1 once."`,
      )
      expect(await project.run(`cd python; pytest -n 2 --count ${REPEATS}`)).toContain(
        `${3 * REPEATS} passed`,
      )
      project.write(
        'test_fails.py',
        `import confluent_kafka, pytest
@pytest.fixture
def app(loupe):
    producer = confluent_kafka.Producer({"bootstrap.servers": loupe.bootstrap_servers, "acks": 0})
    producer.produce("orders", "lamp")
    producer.flush()
    loupe.wait_for_records("orders")
    yield
    print("findings in the teardown:", bool(loupe.findings()))
def test_waits(loupe, app): loupe.wait_until_assigned("x", timeout=0)
def test_asserts(loupe, app): assert loupe.records("orders") == []`,
      )
      await expect(project.run('pytest test_fails.py --loupe-keep kept')).rejects.toThrow(
        /The groups are: none.*in the teardown: True.*loupe app --data-dir/s,
      )
      await expect(project.run('pytest test_fails.py -k asserts')).rejects.toThrow(/warning: rdkafka.*acks=0/)
      project.write(
        'test_late.py',
        `import pytest
class Client:
    def __init__(self, loupe): self.loupe = loupe
    def __del__(self): print("at its end:", self.loupe.findings())
@pytest.fixture(scope="module")
def client(loupe_cluster): return Client(loupe_cluster)
def test_last(client): pass`,
      )
      expect(await project.run('pytest -s test_late.py')).toContain('at its end: []')
      await expectNoClusterAfter(
        `python -uc 'import loupe_kafka, os; c = loupe_kafka.Loupe(); print(os.listdir("tmp")); os.kill(os.getpid(), 9)'`,
      )
      project.write('no-node/package.json', '{"version":"0.0.1"}')
      await expect(project.run('LOUPE_ARCHIVE=no-node venv/bin/loupe --version')).rejects.toThrow(
        'the archive in no-node is 0.0.1',
      )
    },
  )

  it('runs the asyncio example, and cancels its waits', needs('python3 -m ensurepip --version'), async () => {
    const output = await project.run(`python3 -m venv asyncio-venv
    asyncio-venv/bin/pip install archives/*.whl aiokafka==0.15.0 pytest==9.2.0 pytest-asyncio==1.5.0 pytest-repeat==0.9.4
    cp "$ROOT/e2e/clients/python/awaited_waits.py" asyncio/test_awaited_waits.py
    cd asyncio; ../asyncio-venv/bin/pytest --count ${REPEATS}`)
    expect(output).toContain(`${7 * REPEATS} passed`)
  })

  it('runs the Spring example, and a plain JUnit test', needs('mvn --version'), async () => {
    await project.installJars()
    project.write('spring/src/test/java/FaultTest.java', expectNoHit(TEST_SNIPPETS.JUnit(FAULT)))
    project.edit(
      'spring/src/test/java/example/BillingTest.java',
      '@Test',
      `@org.junit.jupiter.api.RepeatedTest(${REPEATS})`,
    )
    const reports = await project.run(`cd spring; ${project.maven} test; cat target/surefire-reports/*.txt`)
    for (const count of [1, REPEATS])
      expect(reports).toContain(`Tests run: ${count}, Failures: 0, Errors: 0, Skipped: 0`)
    await expect(
      project.run(`cd spring; LOUPE_CACHE=pom.xml ${project.maven} surefire:test -Dtest=FaultTest`),
    ).rejects.toThrow('Set LOUPE_CACHE')
  })
})
