/**
 * Connects to the cluster as a container does. The test creates two network namespaces, joined by a virtual cable: one
 * is the user's machine, the other is the container. Nothing listens on the real machine's interfaces.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { commandScript } from '../../electron/testing/command-script.ts'

const MACHINE = `loupe-machine-${process.pid}`
const CONTAINER = `loupe-container-${process.pid}`
const BRIDGE_HOST = '172.17.0.1'
const TIMEOUT_MS = scaleTimeout(20_000)

const succeeds = (program: string, ...args: string[]) => spawnSync(program, args).status === 0
const hasTools = succeeds('kcat', '-V') && succeeds('curl', '-V') && succeeds('ip', '-V')
const canRun =
  hasTools && succeeds('ip', 'netns', 'add', MACHINE) && succeeds('ip', 'netns', 'delete', MACHINE)

describe(
  'a container',
  skipUnless(
    canRun,
    hasTools ? 'it needs root to create network namespaces' : 'it needs Linux, kcat, curl and iproute2',
  ),
  () => {
    let directory: string
    let cluster: ChildProcess | undefined

    beforeAll(() => {
      directory = createTemporaryFolder()
      fs.writeFileSync(path.join(directory, 'hosts'), `${BRIDGE_HOST} host.docker.internal\n`)
      for (const command of [
        `netns add ${MACHINE}`,
        `netns add ${CONTAINER}`,
        `-n ${MACHINE} link add name docker0 type veth peer name eth0 netns ${CONTAINER}`,
        `-n ${MACHINE} address add ${BRIDGE_HOST}/16 dev docker0`,
        `-n ${CONTAINER} address add 172.17.0.2/16 dev eth0`,
        `-n ${MACHINE} link set docker0 up`,
        `-n ${MACHINE} link set lo up`,
        `-n ${CONTAINER} link set eth0 up`,
      ])
        execFileSync('ip', command.split(' '))
    })
    afterEach(async () => {
      if (cluster?.exitCode === null && cluster.kill()) await once(cluster, 'exit')
    })
    afterAll(() => {
      for (const name of [MACHINE, CONTAINER]) spawnSync('ip', ['netns', 'delete', name])
    })

    const clusterArgs = (flags: string) => [
      'netns',
      'exec',
      MACHINE,
      process.execPath,
      commandScript('cluster'),
      '--ephemeral',
      ...flags.split(' '),
    ]
    const start = async (flags: string) => {
      const child = spawn('ip', clusterArgs(flags))
      cluster = child
      let stdout = ''
      let stderr = ''
      child.stdout.on('data', (chunk) => (stdout += String(chunk)))
      child.stderr.on('data', (chunk) => (stderr += String(chunk)))
      await expect.poll(() => stdout || stderr, { timeout: TIMEOUT_MS }).toContain('"readyMs"')
      return { line: JSON.parse(stdout), stderr }
    }
    /** `ip netns exec` gives the command its own mounts, so only this command sees the container's hosts file. */
    const runIn = (namespace: string, command: string) => {
      const script = namespace === CONTAINER ? `mount --bind hosts /etc/hosts && ${command}` : command
      const options = { cwd: directory, encoding: 'utf8', timeout: TIMEOUT_MS } as const
      return spawnSync('ip', ['netns', 'exec', namespace, 'sh', '-c', script], options)
    }
    const curl = (args: string) => runIn(CONTAINER, `curl --silent --noproxy '*' ${args}`)
    const CONNECTION_REFUSED = 7

    it('exchanges records and schemas with programs on the machine', async () => {
      const { line, stderr } = await start(
        `--brokers 2 --config num.partitions=2 --container-bind ${BRIDGE_HOST}`,
      )
      expect(stderr).toContain(`Warning: the listener CONTAINERS binds to ${BRIDGE_HOST}`)
      expect(line.containers).toEqual({
        bootstrap: 'host.docker.internal:19092,host.docker.internal:19093',
        schemaRegistry: 'http://host.docker.internal:18081',
      })
      const kcat = 'kcat -b host.docker.internal:19092'
      expect(runIn(CONTAINER, `echo inside | ${kcat} -P -t orders -p 0`).status).toBe(0)
      expect(runIn(MACHINE, `echo outside | kcat -b ${line.bootstrap} -P -t orders -p 1`).status).toBe(0)
      expect(runIn(CONTAINER, `${kcat} -G shop -o beginning -c 2 orders | sort`).stdout).toBe(
        'inside\noutside\n',
      )

      const schema = `-H 'content-type: application/json' -d '{"schema":"\\"string\\""}'`
      const registered = curl(`${schema} ${line.containers.schemaRegistry}/subjects/orders-value/versions`)
      expect(JSON.parse(registered.stdout)).toMatchObject({ id: 1 })
      expect(curl(`-H 'Host: other.test' ${line.containers.schemaRegistry}/subjects`).stdout).toContain(
        'Host header',
      )
      for (const port of [9092, 8081, new URL(line.brokers[0].metrics).port])
        expect(curl(`http://host.docker.internal:${port}`).status).toBe(CONNECTION_REFUSED)
    })

    it('verifies the certificates of a secured cluster, and needs the password', async () => {
      const { line } = await start('--brokers 1 --security sasl_ssl --container-bind 0.0.0.0')
      const folder = path.dirname(line.clientProperties)
      expect(fs.readFileSync(line.clientProperties, 'utf8')).toContain(
        `bootstrap.servers=${line.bootstrap}\n`,
      )
      const kcat = `kcat -F ${folder}/kcat.conf -X ssl.endpoint.identification.algorithm=https`
      expect(runIn(CONTAINER, `${kcat} -b ${line.containers.bootstrap} -L`).stdout).toContain(
        'broker 1 at host.docker.internal:19092',
      )
      const password = /^sasl\.password=(.*)$/m.exec(fs.readFileSync(`${folder}/kcat.conf`, 'utf8'))?.[1]
      const listSubjects = `--cacert ${folder}/ca.pem ${line.containers.schemaRegistry}/subjects`
      expect(curl(listSubjects).stdout).toContain('401')
      expect(curl(`-u admin:${password} ${listSubjects}`).stdout).toBe('[]\n')
    })

    it('stays on loopback unless an address is given', async () => {
      const { stderr } = await start('--brokers 1 --containers')
      expect(stderr).toBe('')
      expect(runIn(MACHINE, 'kcat -b 127.0.0.1:19092 -L').stdout).toContain('at host.docker.internal:19092')
      for (const port of [19_092, 18_081])
        expect(curl(`http://host.docker.internal:${port}`).status).toBe(CONNECTION_REFUSED)
    })

    it('names an address that the machine does not have', () => {
      const result = spawnSync('ip', clusterArgs('--brokers 1 --container-bind 172.18.0.1'), {
        encoding: 'utf8',
        timeout: TIMEOUT_MS,
      })
      expect(result.status).toBe(1)
      expect(result.stderr).toMatch(/172.18.0.1:19092 .*this machine/)
    })
  },
)
