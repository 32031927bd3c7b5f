/** Tests that people learn of every change of their ways in, and that a new password can end the others. */
import { assert, it } from "@effect/vitest"
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { forgotPath } from "../../../src/features/auth/AuthorizePages.ts"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"
import { mailTo, makeOwner } from "../../fixtures/SignUps.ts"
import { type ReceivedMail, smtpSink } from "../../fixtures/SmtpSink.ts"
import { addApp, addPasskey, fromSettings, makeVisitor, own, password, signOn } from "./LogIns.ts"

const origin = "http://localhost:8080"

const withMember = <A, E>(use: (all: Effect.Success<ReturnType<typeof setUp>>) => Effect.Effect<A, E>) =>
  Effect.scoped(
    Effect.flatMap(
      smtpSink,
      ({ mails, url }) =>
        withFront((client) => Effect.scoped(Effect.flatMap(setUp(client, mails), use)), {
          settings: { publicUrl: origin, mail: { smtpUrl: url, from: "no-reply@rookery.example" } }
        })
    )
  )

const setUp = Effect.fnUntraced(function*(client: Client, mails: Array<ReceivedMail>) {
  const provider = yield* startModel(models.gitlab, { ann: { username: "ann" } })
  const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
  yield* owner.as("PUT", "/api/x/admin/sso", provider.settings)
  const ann = yield* client.signUp("ann")
  const next = mailTo(mails, "ann@rookery.example")
  /** Waits for as many mails as there are sentences. They may come in any order. */
  const told = (...sentences: Array<string>) =>
    Effect.map(Effect.replicateEffect(next, sentences.length), (got) => {
      for (const sentence of sentences) assert.include(got.map(({ text }) => text).join(), sentence)
    })
  const link = Effect.andThen(fromSettings(client, provider, ann.token, "link", "ann"), told("was linked"))
  const openReset = Effect.gen(function*() {
    const visitor = yield* makeVisitor(client)
    yield* visitor.submit(yield* visitor.visit(forgotPath), { username: "ann" })
    return { ...visitor, form: yield* visitor.visit(/:8080(\S+)/.exec((yield* next).text)![1]!) }
  })
  return { client, provider, owner, ann, told, link, openReset }
})

it.live("every change of the ways in sends a mail", () =>
  withMember(({ ann, client, link, owner, told }) =>
    Effect.gen(function*() {
      const change = (path: string) => client.ok("POST", `${own}/${path}`, { token: ann.token, json: { password } })
      yield* addApp(client, ann)
      yield* told("An authenticator app was added")
      yield* addPasskey(client, ann, origin)
      yield* told("A passkey was added")
      yield* link
      const { recovery_codes: [otp] } = yield* change("recovery-codes")
      yield* told("New recovery codes")
      const { client_id, client_secret } = yield* client.register()
      const json = { grant_type: "password", client_id, client_secret, username: "ann", password, otp }
      yield* client.ok("POST", "/oauth/token", { json })
      for (const { id } of (yield* client.ok("GET", own, { token: ann.token })).methods) {
        yield* change(`methods/${id}/delete`)
      }
      yield* told("recovery code was used", "app was removed", "A passkey was removed", "was unlinked")
      yield* link
      yield* addApp(client, ann)
      yield* told("was added")
      yield* owner.as("POST", `/api/x/admin/accounts/${ann.id}/reset_second_factors`)
      yield* told("The people who run the server removed")
      yield* owner.as("DELETE", "/api/x/admin/sso")
      yield* told("no longer offers the single sign-on")
    })
  ))

for (const hasApp of [false, true]) {
  it.live(`a new password ends an identity and a passkey, but no second factor (${hasApp ? "with" : "no"} app)`, () =>
    withMember(({ ann, client, link, openReset, provider, told }) =>
      Effect.gen(function*() {
        yield* link
        const passkey = yield* addPasskey(client, ann, origin)
        if (hasApp) yield* addApp(client, ann)
        yield* told("A passkey was added", ...hasApp ? ["app was added"] : [])
        const byPasskey = Effect.gen(function*() {
          const visitor = yield* makeVisitor(client)
          const page = yield* visitor.visit("/log-in/passkey")
          yield* visitor.submit(page, { credential: passkey.get(page) })
          return yield* visitor.who
        })

        // Nothing ends whose box is unticked, and the last page says what is left.
        const first = yield* openReset
        const saved = yield* first.submit(first.form, { password: "purple monkey dishwasher" })
        for (const { text } of [first.form, saved]) {
          for (const way of ["Login with GitLab", "Passkey “Phone”", "Recovery codes: 10"]) assert.include(text, way)
          assert.strictEqual(text.includes("Authenticator app"), hasApp)
        }
        yield* told("has a new password")
        assert.strictEqual(yield* byPasskey, "ann")

        const { form, submit } = yield* openReset
        const all = Object.fromEntries(
          [...form.text.matchAll(/name="(end_\d+)" value="1" checked/g)].map(([, name]) => [name, "1"])
        )
        assert.lengthOf(Object.keys(all), 2)
        assert.lengthOf((yield* submit(form, { ...all, password: "short" })).text.split('"1" checked'), 3)
        assert.notInclude((yield* submit(form, { ...all, password })).text, "GitLab")
        yield* told("has a new password", "was unlinked", hasApp ? "A passkey was removed" : "only together with")
        assert.isUndefined(yield* byPasskey)
        assert.include((yield* signOn(client, provider, "ann")).arrived.text, "Choose the name")

        const visitor = yield* makeVisitor(client)
        const asks = yield* visitor.logIn(visitor.page, "ann")
        assert.isUndefined(yield* visitor.who)
        assert.strictEqual(asks.text.includes("Use a passkey"), !hasApp)
        if (hasApp) return
        yield* visitor.submit(asks, { credential: passkey.get(asks) })
        assert.strictEqual(yield* visitor.who, "ann")
      })
    ))
}
