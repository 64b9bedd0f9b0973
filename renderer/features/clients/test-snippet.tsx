import { useState } from 'react'
import type { FaultAction, NewFaultRule } from '#broker/applications/model/fault'
import { formatShellCommand } from '#contract/logic/shell-command'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Section } from '../../ui/section.tsx'
import { Segmented } from '../../ui/segmented.tsx'

const CONTROL_URL = 'http://127.0.0.1:8080'

/** A rule has only texts and numbers, so its JSON is also valid Python. */
const SNIPPETS = {
  pytest: (json: string) => `def test_survives_fault():
    loupe = "${CONTROL_URL}"
    fault = ${JSON.stringify(JSON.parse(json), null, 4)
      .replaceAll(/\n {8}|\n {4}(?=})/g, ' ')
      .replaceAll('\n', '\n    ')}
    requests.post(loupe + "/faults", json=fault).raise_for_status()
    run_application()  # your own code
    findings = requests.get(loupe + "/clients").json()["findings"]
    assert [f for f in findings if f["severity"] == "serious"] == []`,
  JUnit: (json: string) => `@Test
void survivesFault() throws Exception {
  var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  var fault = HttpRequest.newBuilder(URI.create("${CONTROL_URL}/faults"))
      .POST(BodyPublishers.ofString(${JSON.stringify(json)}));
  assertEquals(200, http.send(fault.build(), BodyHandlers.ofString()).statusCode());
  runApplication(); // your own code
  var clients = HttpRequest.newBuilder(URI.create("${CONTROL_URL}/clients"));
  var body = http.send(clients.build(), BodyHandlers.ofString()).body();
  assertFalse(body.contains(${JSON.stringify('"severity":"serious"')}), body);
}`,
  curl: (json: string) => `${formatShellCommand(['curl', `${CONTROL_URL}/faults`, '--json', json])}
# run your application
loupe clients --check --control-port 8080`,
}
const LANGUAGES = (['pytest', 'JUnit', 'curl'] as const).map((value) => ({ value, label: value }))

export function TestSnippet({ fault }: { readonly fault: NewFaultRule | FaultAction | null }) {
  const [language, setLanguage] = useState<keyof typeof SNIPPETS>('pytest')
  const text = fault === null ? '' : SNIPPETS[language](JSON.stringify(fault))
  return (
    <Section
      title="Copy as test"
      help="For a cluster from: loupe cluster --ephemeral --control-port 8080"
      aside={
        <>
          <Segmented
            label="Language of the test"
            value={language}
            options={LANGUAGES}
            onChange={setLanguage}
          />
          <CopyButton text={text} what="the test" />
        </>
      }
    >
      <pre className="mono client-code">{text}</pre>
    </Section>
  )
}
