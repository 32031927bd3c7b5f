/** Follows docs/api/webhooks.md. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { call, until } from "../datacenters/People.ts"
import { commandsOf, type Page } from "../docs/Manual.ts"
import * as Terminal from "../docs/Terminal.ts"
import * as Receiver from "../releases/Receiver.ts"
import type { Reader } from "./Pages.ts"

const add = Effect.fnUntraced(function*({ terminal }: Reader, command: string) {
  const output = yield* terminal.run(command)
  return { id: /added webhook (\d+)/.exec(output)[1], secret: /whsec_\S+/.exec(output)[0] }
})

export const receive = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const { folder, receiverPort, terminal, url } = reader
  const [adding, ...others] = commandsOf(page.take("Create a webhook"))
  const { id, secret } = yield* add(reader, adding)
  const withId = (command: string) => command.replaceAll(" ID", ` ${id}`)

  writeFileSync(join(folder, "receiver.mjs"), page.take("Receive events", "js"))
  const program = yield* Terminal.start(
    `'${process.execPath}' receiver.mjs`,
    { WEBHOOK_SECRET: secret },
    { cwd: folder }
  )
  const address = `http://127.0.0.1:${receiverPort}/hook`
  const unsigned = Effect.promise(() => fetch(address).then(({ status }) => status, () => "not listening"))
  yield* until("the receiver refuses what is not signed", unsigned, (status) => status === 400)

  const outputs = yield* terminal.type(withId(others.join("\n")))
  assert.include(outputs[0], `${id}  ${address}  on`)
  assert.include(outputs.at(-1), " ping ")
  yield* program.says(/ ping \{ webhook_id: '\d+' \}/, 60_000)

  // The program verifies with the first secret, which signs for another day.
  yield* terminal.run(withId(page.inline("webhooks rotate")))
  const recorder = yield* Receiver.start
  const second = yield* add(reader, adding.replace(address, recorder.url))
  const token = yield* terminal.run('printf %s "$ADA"')
  const post = (yield* call(`${url}/api/v1/statuses`, { token, body: { status: "For the bot" } })).json
  yield* program.says(/ status\.created \{[^]*For the bot/, 60_000)

  const shown = JSON.parse(page.inline('{"type"').replace("…", ""))
  const sent = JSON.parse(yield* Effect.promise(() => recorder.take(shown.type, second.secret)))
  assert.hasAllKeys(sent, Object.keys(shown))
  assert.strictEqual(sent.timestamp.replaceAll(/\d/g, "0"), shown.timestamp.replaceAll(/\d/g, "0"))
  assert.strictEqual(sent.data.id, post.id)

  const pushing = page.take("Push to phones").replace(/http\S+/, recorder.url)
  const third = yield* add(reader, pushing)
  yield* terminal.run(`curl ${url}/api/x/app/accounts/42/notifications -H "Authorization: Bearer $KEY" -d text=Shipped`)
  const { data } = JSON.parse(yield* Effect.promise(() => recorder.take("notification.created", third.secret)))
  const provider = "const sendPush = (message) => console.log(JSON.stringify(message))"
  const code = [provider, page.take("Push to phones", "js"), `await push(${JSON.stringify(data)})`]
  writeFileSync(join(folder, "push.mjs"), code.join("\n"))
  const pushed = JSON.parse(yield* terminal.run(`'${process.execPath}' '${join(folder, "push.mjs")}'`))
  assert.deepStrictEqual(pushed, { user: "42", body: "Shipped", collapseId: data.notification.id })
})
