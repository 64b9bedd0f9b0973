/**
 * Runs Kafka clients that are not npm packages. The Java tests need the `java` command, and the Apache Kafka jars in
 * LOUPE_KAFKA_CLASSPATH. The Python tests need LOUPE_CONFLUENT_PYTHON to point to a Python interpreter with
 * confluent-kafka 2.16 or later. If one of these environment variables is not set, the tests that need it are skipped.
 */
import { spawn } from 'node:child_process'
import { skipUnless } from '#broker/testing/requirements'

const CLASSPATH = process.env['LOUPE_KAFKA_CLASSPATH'] ?? ''
export const PYTHON = process.env['LOUPE_CONFLUENT_PYTHON'] ?? ''

/** The programs are short-lived, so they use only the JVM's fast compiler and its simplest garbage collector. */
export const JAVA_FLAGS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', CLASSPATH]

/** Options for a test that calls `runJava`. */
export const REQUIRES_JAVA = skipUnless(CLASSPATH !== '', 'LOUPE_KAFKA_CLASSPATH is not set')

/** Options for a test that calls `runPython`. */
export const REQUIRES_PYTHON = skipUnless(PYTHON !== '', 'LOUPE_CONFLUENT_PYTHON is not set')

/** Runs a Java class or a Java source file with the jars in the class path. Returns stdout and stderr together. */
export function runJava(args: readonly string[]): Promise<string> {
  return runAndCollectOutput('java', [...JAVA_FLAGS, ...args])
}

/** Runs a Python program and returns its output. */
export function runPython(args: readonly string[]): Promise<string> {
  return runAndCollectOutput(PYTHON, args)
}

function runAndCollectOutput(program: string, args: readonly string[]): Promise<string> {
  const child = spawn(program, [...args], { stdio: ['ignore', 'pipe', 'pipe'] })
  let text = ''
  child.stdout.on('data', (chunk) => (text += String(chunk)))
  child.stderr.on('data', (chunk) => (text += String(chunk)))
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', () => resolve(text))
  })
}
