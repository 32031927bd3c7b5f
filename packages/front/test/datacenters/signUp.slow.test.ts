/** Tests invitations, approval and confirmation with three datacenters. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import {
  cutOff,
  type Datacenter,
  type DatacentersFixture,
  heal,
  withDatacenters
} from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import { mailTo, makeApply, makeOwner, verify } from "../fixtures/SignUps.ts"
import { pathIn, type ReceivedMail, smtpSink } from "../fixtures/SmtpSink.ts"

const scenario = (fixture: DatacentersFixture, mails: Array<ReceivedMail>) =>
  Effect.gen(function*() {
    const { all } = fixture
    const [east, west, south] = all as [Datacenter, Datacenter, Datacenter]
    const owner = yield* makeOwner(east.client, east.sql)
    const { code } = (yield* owner.as("POST", "/api/x/invitations", { max_uses: 4 })).body
    yield* owner.options({ sign_up: "approval", confirm_emails: true })
    for (const { client } of all) {
      yield* eventually(client.ok("GET", "/api/v1/instance"), (instance) => instance.approval_required)
      yield* eventually(client.call("GET", `/invite/${code}`), ({ status }) => status === 200)
    }
    const applies = yield* Effect.forEach(all, ({ client }) => makeApply(client))
    const inWest = applies[1]!

    cutOff(fixture, 0)
    assert.include((yield* inWest("early", { invite_code: code })).body.error, "which made this invitation")
    yield* heal(fixture, 0)
    const replies = yield* Effect.all(
      Array.from({ length: 9 }, (_, n) => applies[n % 3]!(`guest${n}`, { invite_code: code })),
      { concurrency: "unbounded" }
    )
    assert.deepStrictEqual(replies.map(({ status }) => status).toSorted((a, b) => a - b), [
      200,
      200,
      200,
      200,
      403,
      403,
      403,
      403,
      403
    ])

    const { access_token: token } = (yield* inWest("ann", { reason: "Birds" })).body
    const browser = makeBrowser(south.client.base)
    yield* browser.submit(yield* browser.visit(pathIn(yield* mailTo(mails, "ann@rookery.example"))), {})
    const queue = owner.as("GET", "/api/x/admin/applications")
    const { body: [ann, ...others] } = yield* eventually(queue, ({ body }) => body[0]?.confirmed === true)
    assert.deepStrictEqual([ann.email, ann.reason, others], ["ann@rookery.example", "Birds", []])

    // This fixture has no gossip, so `is_remote` is false and each datacenter carries out the decision on its own copy.
    // A copy that is not confirmed yet would overwrite the others.
    yield* eventually(south.sql`SELECT 1 FROM sign_ups WHERE username = 'ann' AND confirmed`, (rows) => rows.length > 0)
    yield* east.addRemoteAccount({ id: ann.id, token }, "ann")
    cutOff(fixture, 0)
    assert.strictEqual((yield* owner.as("POST", `/api/v1/admin/accounts/${ann.id}/approve`)).status, 200)
    assert.deepStrictEqual((yield* queue).body, [])
    assert.strictEqual((yield* verify(west.client, token)).status, 403)
    yield* heal(fixture, 0)
    yield* eventually(verify(west.client, token), ({ status }) => status === 200)
    yield* eventually(
      east.sql`SELECT 1 FROM sign_ups WHERE username = 'ann' AND email IS NULL`,
      (rows) => rows.length > 0
    )
  })

it.live("uses of an invitation are exact in all datacenters, and any of them approves", () =>
  Effect.scoped(
    Effect.flatMap(
      smtpSink,
      ({ mails, url }) =>
        withDatacenters((fixture) => scenario(fixture, mails), { mail: { smtpUrl: url, from: "no@rookery.example" } })
    )
  ))
