import { expect, it } from 'vitest'
import { cutToRootCause, dropListenerWords, readRootCause } from './stack-trace.ts'

const FRAME = '\tat com.acme.Orders.save(Orders.java:12)'
const WRAPPER = `org.springframework.kafka.listener.ListenerExecutionFailedException: Listener method 'public void on()' threw exception\n${FRAME}`

it.each([
  [
    'the last cause',
    `${WRAPPER}\nCaused by: a.b.OuterException: outer\n${FRAME}\nCaused by: java.net.SocketTimeoutException: Read timed out\n\t... 3 more\n`,
    'java.net.SocketTimeoutException',
    'Read timed out',
  ],
  [
    'a message of several lines',
    `${WRAPPER}\r\nCaused by: org.postgresql.util.PSQLException: ERROR: duplicate key\r\n  Detail: Key (id)=(7) exists.\r\n${FRAME}`,
    'org.postgresql.util.PSQLException',
    'ERROR: duplicate key\n  Detail: Key (id)=(7) exists.',
  ],
  [
    'a cause without a message',
    `${WRAPPER}\nCaused by: java.lang.NullPointerException\n${FRAME}`,
    'java.lang.NullPointerException',
    '',
  ],
  [
    'no cause of a suppressed exception',
    `a.Failure: real\n${FRAME}\n\tSuppressed: a.Other: no\n\tCaused by: a.Third: no`,
    'a.Failure',
    'real',
  ],
  [
    'an inner exception of .NET',
    'System.AggregateException: One failed\n ---> System.TimeoutException: Too slow\n   at Acme.Orders.Save()',
    'System.TimeoutException',
    'Too slow',
  ],
  [
    'an error of JavaScript',
    'TypeError: x is undefined\n    at save (orders.js:1:2)',
    'TypeError',
    'x is undefined',
  ],
])('finds %s, also after the trace was cut to it', (_, trace, name, message) => {
  expect(readRootCause(trace)).toEqual({ name, message })
  expect(readRootCause(cutToRootCause(trace))).toEqual({ name, message })
})

it.each(['', FRAME, 'Something went wrong: twice', '••••'])('finds no cause in %j', (text) => {
  expect(readRootCause(text)).toBeNull()
})

it('drops the words of Spring only if a message follows them', () => {
  const words = "Listener method 'public void on(java.lang.String)' threw exception"
  expect(dropListenerWords(`${words}; nested exception is a.B: no stock`)).toBe('a.B: no stock')
  expect(dropListenerWords('Listener failed; no stock')).toBe('no stock')
  expect(dropListenerWords(words)).toBe(words)
})
