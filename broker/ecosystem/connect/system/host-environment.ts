import { type Config } from '../settings.ts'

const NEEDED_NAMES = /^(PATH|JAVA_HOME|HOME|USERPROFILE|SystemRoot|TE?MP|TMPDIR|LANG|LC_ALL|TZ|AWS_\w+)$/i

/** Returns the variables that Java and the credential chain of AWS need. Threads do not inherit them. */
export function readHostEnvironment(): Config {
  return Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) =>
      value !== undefined && NEEDED_NAMES.test(name) ? [[name, value]] : [],
    ),
  )
}
