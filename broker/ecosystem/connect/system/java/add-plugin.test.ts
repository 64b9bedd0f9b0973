import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { REQUIRES_LINUX } from '../../../../testing/requirements.ts'
import { createTemporaryFolder } from '../../../../testing/temporary-folder.ts'
import { addJavaPlugin } from './add-plugin.ts'
import { JavaFolder } from './java-folder.ts'
import { startJavaProcess } from './java-process.ts'
import { KAFKA_JARS } from './kafka-jars.ts'
import { OffsetFile } from './offset-file.ts'
import { writeJar } from './write-jar.ts'

const JAR = writeJar({
  'META-INF/services/org.apache.kafka.connect.sink.SinkConnector': '# licence\r\nshop.Sink\r\n',
})

describe('Java plugins', REQUIRES_LINUX, () => {
  let home: string
  let folder: JavaFolder
  const write = (name: string, content: string | Buffer) => {
    const file = path.join(home, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, content, { mode: 0o755 })
    return file
  }
  const writeProgram = (name: string, script: string) => write(`bin/${name}`, `#!/bin/sh\n${script}`)
  beforeEach(() => {
    home = createTemporaryFolder()
    writeProgram('java', `echo 'openjdk version "21.0.1"' >&2`)
    write('libs/connect-runtime-4.1.0.jar', '')
    vi.stubEnv('PATH', path.join(home, 'bin'))
    folder = new JavaFolder(path.join(home, 'java'), { javaHome: home, kafkaHome: home })
  })
  afterEach(() => {
    vi.unstubAllEnvs()
  })

  it('adds a zip offline, extends it with a driver, and replaces it with another version', async () => {
    await addJavaPlugin(
      folder,
      write('one.zip', writeJar({ 'one/lib/sink.jar': JAR, '__MACOSX/._sink.jar': 'x' })),
    )
    const { id } = await addJavaPlugin(folder, write('driver.jar', writeJar({ a: 'b' })), {
      extending: 'one.zip',
    })
    expect(fs.readdirSync(folder.pathOf(id, 'lib'))).toEqual(['driver.jar', 'loupe-services.jar', 'sink.jar'])
    await addJavaPlugin(folder, path.dirname(write('two/sink.jar', JAR)))
    expect(folder.listPlugins()).toMatchObject([
      { source: 'two', classes: [{ name: 'shop.Sink', type: 'sink' }] },
    ])
  })

  it.each([
    ['a.zip', 'has a path outside its folder: ../x.jar', writeJar({ '../x.jar': JAR })],
    ['a.zip', 'contains no jar', writeJar({ 'readme.txt': '' })],
    ['a.jar', 'is not a complete zip or jar', JAR.subarray(0, 50)],
    ['a.jar', 'contains no connector', writeJar({ 'a/Broken.class': 'x' })],
  ])('refuses %s if it %s', async (name, problem, bytes) => {
    await expect(addJavaPlugin(folder, write(name, bytes))).rejects.toThrow(`${name} ${problem}`)
    expect(fs.readdirSync(folder.path, { recursive: true })).toEqual(['plugins'])
  })

  it('names an old or missing Java', async () => {
    const file = writeProgram('java', `echo 'java version "1.8.0_392"' >&2`)
    await expect(addJavaPlugin(folder, 'a:b:1')).rejects.toThrow(`Java 17 or later, but ${file} is Java 8`)
    fs.rmSync(file)
    await expect(addJavaPlugin(folder, 'a:b:1')).rejects.toThrow('contains no Java')
  })

  it('keeps nothing of a failed or changed download', async () => {
    const add = () => addJavaPlugin(new JavaFolder(folder.path, { javaHome: home }), write('a.jar', JAR))
    await expect(add()).rejects.toThrow('mvn is not on the PATH')
    writeProgram('mvn', 'echo "[ERROR] Connection reset -> [Help 1]"; exit 1')
    await expect(add()).rejects.toThrow(/failed: Connection reset$/)
    const [first = ''] = Object.keys(KAFKA_JARS)
    writeProgram(
      'mvn',
      `/bin/mkdir jars; echo changed > jars/${first.replace(':', '.').replace(':', '-')}.jar`,
    )
    await expect(add()).rejects.toThrow(`${first} has another checksum`)
    expect(fs.readdirSync(folder.path, { recursive: true })).toEqual(['plugins'])
  })

  it('says that the worker ran out of memory', async () => {
    const javaFile = writeProgram(
      'java',
      'echo "Terminating due to java.lang.OutOfMemoryError: Java heap space"; exit 3',
    )
    const { whenExited } = startJavaProcess({
      javaFile,
      kafkaJars: home,
      heapMb: 200,
      cwd: home,
      env: {},
      properties: {},
      nowMs: 0,
      onLog: () => {},
    })
    expect(await whenExited).toBe('The Java worker ran out of its 200 MiB of memory.')
  })

  it('passes on each changed offset once, and nothing of a file that is cut off anywhere', async () => {
    const file = new OffsetFile(home)
    file.fill(new Map(Object.entries({ same: 'x', moved: 'Köln', gone: null })))
    const bytes = fs.readFileSync(file.path)
    file.fill(new Map(Object.entries({ same: 'x', moved: '1', gone: '2' })))
    const store = vi.fn(async () => {})
    for (let length = 0; length <= bytes.length + 1; length += 1) {
      fs.writeFileSync(file.path, bytes.subarray(0, length))
      expect(await file.drain(store)).toBe(length >= bytes.length)
    }
    expect(store.mock.calls).toEqual([[Object.entries({ moved: 'Köln', gone: null })]])
  })
})
