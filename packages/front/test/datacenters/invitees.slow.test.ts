/** Tests that an exclusive invitation belongs to its person in every cell, though only one knows their address. */
import { assert, it } from "@effect/vitest"
import { sweepSignUps } from "@rookery/store/signUp/SignUpStore"
import { Effect } from "effect"
import { withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import * as Groups from "../fixtures/Groups.ts"
import { makeApply, makeOwner, proveAddresses } from "../fixtures/SignUps.ts"

it.live(
  "other cells refuse an invitation whose person has an account, and learn that it has closed",
  () =>
    withDatacenters(
      Effect.fnUntraced(function*({ all }) {
        const [east, west, south] = all
        const placeIn = (open: number) =>
          Effect.forEach(all, ({ sql }, cell) => sql`UPDATE gossip_datacenters SET takes_accounts = ${cell === open}`)
        yield* placeIn(0)
        const owner = yield* makeOwner(east.client, east.sql)
        const lea = yield* east.client.signUp("lea")
        yield* Groups.make(east.client, owner, "class5b")
        const people = [{ email: "tom@rookery.example", groups: "@class5b" }, { email: "bob@rookery.example" }]
        const { body } = yield* owner.as("POST", "/api/x/admin/personal_invitations", { people, exclusive: true })
        const [toms, bobs] = body.people.map(({ invitation }) => invitation.url.split("/").at(-1))
        const answers = (code, expected) =>
          Effect.forEach(
            all,
            ({ client }) => eventually(client.call("GET", `/invite/${code}`), ({ status }) => status === expected)
          )
        for (const code of [toms, bobs]) yield* answers(code, 200)
        yield* eventually(south.sql`SELECT FROM personal_invitations`, (rows) => rows.length === 2)
        const whose = Effect.map(east.client.ok("GET", `/api/x/join/${toms}/invitee`, lea), (it) => it.invitee.account)
        assert.strictEqual(yield* whose, "unknown")

        yield* placeIn(1)
        for (const name of ["tom", "bob"]) yield* west.client.signUp(name)
        assert.strictEqual(yield* whose, "unknown")
        yield* proveAddresses(west.sql, "tom", "bob")
        assert.strictEqual(yield* whose, "other")
        const refusals = [
          yield* east.client.call("POST", `/api/x/join/${toms}`, { token: lea.token, json: { confirmed: true } }),
          yield* (yield* makeApply(east.client))("eve", { invite_code: toms }),
          yield* (yield* makeApply(south.client))("eve", { invite_code: bobs })
        ]
        assert.deepStrictEqual(
          refusals.map((one) => [one.status, one.body.error]),
          refusals.map(() => [403, "This invitation is for another account"])
        )

        yield* eventually(west.sql`SELECT FROM invitation_groups`, (rows) => rows.length === 1)
        yield* sweepSignUps(west.sql, 10)
        yield* answers(bobs, 403)
        yield* answers(toms, 200)
      }),
      {},
      "main"
    ),
  120_000
)
