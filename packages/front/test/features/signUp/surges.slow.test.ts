/** The hold on sign-ups, and decisions about many applications. */
import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { makeApply, makeOwner, verify } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"

const holdPath = "/api/x/admin/sign_up_hold"

const prepare = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* makeOwner(client, sql)
  const mona = yield* Staff.member(client, sql, "mona", "moderator")
  const apply = yield* makeApply(client)
  let count = 0
  return {
    sql,
    owner,
    mona,
    hold: Effect.map(mona.get("/api/x/admin/overview"), (overview) => overview.sign_up_hold),
    mails: Effect.map(sql`SELECT kind || ' ' || login FROM mails`.values, (rows) => rows.flat()),
    isHeld: Effect.fnUntraced(function*(from, more = {}) {
      const { body, status } = yield* apply(`person${count++}`, more, from)
      assert.strictEqual(status, 200)
      return (yield* verify(client, body.access_token)).status === 403
    }),
    /** Records sign-ups whose addresses are `step` apart. */
    crowd: (size, from, step = 1, age = "0") => sql`
      INSERT INTO sign_ups (account, approved, confirmed, username, ip, created_at)
      SELECT ${Snowflake.make(Date.now(), 900 + count++, 0)}::bigint + n, true, false, 'crowd',
        ${from}::text::inet + n * ${step}::int, now() - ${age}::text::interval FROM generate_series(1, ${size}::int) n`
  }
})

const scenario = (steps) =>
  withFront((client) => Effect.flatMap(prepare(client), (parts) => Effect.gen(() => steps({ ...parts, client }))), {
    settings: { trustedProxies: ["127.0.0.1"] }
  })

it.live("a surge holds its networks, then all, with one mail", () =>
  scenario(function*({ client, crowd, hold, isHeld, mails, mona, owner, sql }) {
    yield* owner.options({ spam_protection: true, invitations_by: "member" })
    const invite = ({ token }) =>
      Effect.map(client.ok("POST", "/api/x/invitations", { token }), ({ code }) => ({ invite_code: code }))
    const byNewcomer = yield* invite(yield* client.signUp("fresh"))
    yield* crowd(30, "192.0.2.0")
    assert.isFalse(yield* isHeld("192.0.2.99"))
    assert.isUndefined(yield* hold)

    yield* crowd(20, "2001:db8::")
    assert.isTrue(yield* isHeld("192.0.2.99"))
    assert.isTrue(yield* isHeld("2001:db8:0:7::1", byNewcomer))
    assert.isFalse(yield* isHeld("192.0.2.99", yield* invite(owner)))
    assert.isFalse(yield* isHeld("198.51.100.1"))
    assert.deepInclude(yield* hold, { active: true, networks: ["192.0.2.0/24", "2001:db8::/48"] })

    yield* crowd(50, "10.0.0.1", 256)
    assert.isTrue(yield* isHeld("198.51.100.1"))
    yield* eventually(client.ok("GET", "/api/v2/instance"), ({ registrations }) => registrations.approval_required)

    const waiting = mona.get("/api/x/admin/accounts/selection?status=pending")
    const [real, ...others] = (yield* waiting).account_ids
    yield* owner.as("POST", "/api/x/admin/batches", { action: "approve", account_ids: [real] })
    yield* owner.as("POST", "/api/x/admin/batches", { action: "reject", account_ids: [...others, mona.id] })
    yield* eventually(waiting, ({ account_ids }) => account_ids.length === 0)
    assert.deepStrictEqual((yield* mona.get("/api/x/admin/batches")).map(({ changed }) => changed), [2, 1])
    const { username } = yield* mona.get(`/api/v1/admin/accounts/${real}`)
    assert.sameMembers(yield* mails, ["sign-up-surge olga", "sign-up-surge mona", `approved ${username}`])

    yield* sql`UPDATE sign_up_hold SET ends_at = now()`
    assert.isFalse(yield* isHeld("192.0.2.99"))
    assert.include(yield* hold, { active: false })
    yield* client.ok("DELETE", holdPath, mona)
    assert.isUndefined(yield* hold)
  }))

it.live("no surge without the option or at the usual rate, and a moderator cannot loosen the owner's choice", () =>
  scenario(function*({ client, crowd, isHeld, mona, owner }) {
    const start = ({ token }, hours) => client.call("PUT", holdPath, { token, json: { hours } })
    yield* crowd(55, "192.0.2.0")
    assert.isFalse(yield* isHeld("192.0.2.99"))
    yield* crowd(400, "10.0.0.0", 1, "5 hours")
    yield* owner.options({ spam_protection: true })
    assert.isFalse(yield* isHeld("192.0.2.99"))

    for (const hours of [0, 169, "soon"]) assert.strictEqual((yield* start(mona, hours)).status, 422)
    yield* start(mona, 2)
    assert.isTrue(yield* isHeld("192.0.2.99"))
    yield* client.ok("DELETE", holdPath, mona)
    assert.isFalse(yield* isHeld("192.0.2.99"))

    yield* owner.options({ sign_up: "approval" })
    yield* client.ok("DELETE", holdPath, mona)
    assert.isTrue(yield* isHeld("192.0.2.99"))
    yield* owner.options({ sign_up: "closed" })
    yield* start(owner, 24)
    assert.strictEqual((yield* (yield* makeApply(client))("late")).status, 403)
    assert.strictEqual((yield* start(mona, 1)).status, 403)
    assert.strictEqual((yield* client.call("DELETE", holdPath, mona)).status, 403)
  }))
