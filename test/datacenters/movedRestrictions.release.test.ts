/** A move gives a person a new id. What restricted the old id must restrict the new one. */
import { assert, layer } from "@effect/vitest"
import * as Accounts from "@rookery/cluster/admin/Accounts"
import * as AdoptAccounts from "@rookery/datacenters/rejoin/AdoptAccounts"
import * as SanctionWrites from "@rookery/store/moderation/sanctions/SanctionWrites"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import { losingAnswers, move } from "./inProcess/Moving.ts"
import { named, query } from "./inProcess/People.ts"
import * as People from "./People.ts"

const start = Effect.gen(function*() {
  const deployment = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 3 })
  const [east, west, south] = deployment.all
  const urls = yield* Effect.forEach(deployment.all, (at) => Fronts.serve(at))
  const signUp = (at, name) => People.soon(`${name} signs up`, People.signUp(urls[at.number], name))
  const loggedIn = (at, name) =>
    Effect.map(at.run(Accounts.token(name, `${at.number}.`)), (token) => ({ token, frontsUrl: urls[at.number] }))
  return { east, west, south, signUp, loggedIn }
})

class Site extends Context.Service<Site, Effect.Success<typeof start>>()("test/MovedRestrictions") {}

const call = ({ frontsUrl, token }, method, path, body = {}) =>
  People.call(`${frontsUrl}/api/x/${path}`, { method, token, body })

const ok = (who, method, path, body) =>
  Effect.map(People.until(path, call(who, method, path, body), ({ status }) => status === 200), ({ json }) => json)

const hasRows = (at, rows, count) =>
  People.until(`${at.name} has ${count} ${rows}`, query(at, `SELECT FROM ${rows}`), ({ length }) => length === count)

layer(Layer.effect(Site, start), { excludeTestServices: true, timeout: 200_000 })("an account that moves", (it) => {
  it.effect(
    "is refused by a join link from before its removal or ban",
    Effect.fnUntraced(function*() {
      const { east, loggedIn, signUp, south, west } = yield* Site
      const owner = yield* signUp(south, "olga")
      const [bob, ben] = [yield* signUp(east, "bob"), yield* signUp(east, "ben")]
      const { id } = yield* ok(owner, "POST", "groups", { username: "choir", visibility: "private" })
      const { link } = yield* ok(owner, "POST", `groups/${id}/link`)
      for (const one of [bob, ben]) yield* ok(one, "POST", `join/${link.code}`)
      yield* hasRows(south, `follows WHERE followee = ${id} AND active`, 3)
      yield* ok(owner, "DELETE", `groups/${id}/members/${bob.id}`)
      yield* ok(owner, "POST", `groups/${id}/bans`, { account_id: ben.id })
      yield* hasRows(east, `follows WHERE followee = ${id} AND active`, 0)
      for (const name of ["bob", "ben"]) yield* move(east, name, west)
      yield* hasRows(west, `blocks WHERE account = ${id} AND NOT is_remote(target)`, 1)

      const [movedBob, movedBen] = [yield* loggedIn(west, "bob"), yield* loggedIn(west, "ben")]
      const replies = yield* Effect.forEach([movedBob, movedBen], (one) => call(one, "POST", `join/${link.code}`))
      assert.deepStrictEqual(
        replies.map(({ json, status }) => [status, /removed|banned/.exec(json.error)?.[0]]),
        [[403, "removed"], [403, "banned"]]
      )
      yield* ok(owner, "DELETE", `groups/${id}/link`)
      yield* ok(movedBob, "POST", `join/${(yield* ok(owner, "POST", `groups/${id}/link`)).link.code}`)
    })
  )

  it.effect(
    "stays where it is while a process of 0.11 runs in any datacenter",
    Effect.fnUntraced(function*() {
      const { east, signUp, south, west } = yield* Site
      const { id } = yield* signUp(east, "otto")
      for (const at of [east, west, south]) {
        // A lease without its level would count as that of a much older release.
        yield* query(
          at,
          `WITH leased AS (INSERT INTO machine_leases (machine, holder, expires_at) VALUES (2000, 'old/1', 9e15))
          INSERT INTO lease_levels VALUES (2000, 'old/1', 7)`
        )
        yield* hasRows(east, "datacenter_levels WHERE level = 7", at === east ? 0 : 1)
        assert.match(String(yield* Effect.flip(move(east, "otto", west))), /0\.11 still runs.*finish the upgrade/)
        assert.deepInclude(yield* named(east, "otto"), { id: BigInt(id), disabledAt: null })
        assert.isEmpty(yield* query(east, `SELECT FROM account_moves WHERE former = ${id}`))
        yield* query(
          at,
          "WITH level AS (DELETE FROM lease_levels WHERE machine = 2000) DELETE FROM machine_leases WHERE machine = 2000"
        )
        yield* hasRows(east, "datacenter_levels WHERE level = 7", 0)
      }
      assert.strictEqual(yield* move(east, "otto", west), "otto_east")
    })
  )

  it.effect(
    "has its sanctions as soon as it can log in, also if the move stops then",
    Effect.fnUntraced(function*() {
      const { east, signUp, west } = yield* Site
      const { id } = yield* signUp(east, "rudi")
      yield* query(east, `INSERT INTO sanctions (account, kind) VALUES (${id}, 'disable')`)
      const links = losingAnswers(east.running().replication.links, (kind) => kind === "move-open")
      yield* Effect.flip(move(east, "rudi", west, undefined, links))
      const successor = yield* named(west, "rudi")
      assert.deepInclude(successor, { remote: false, disabledAt: null })
      yield* hasRows(west, `restrictions WHERE account = ${successor.id} AND frozen`, 1)
      yield* move(east, "rudi", west)
      assert.lengthOf(yield* query(east, `SELECT FROM sanctions WHERE account = ${successor.id}`), 1)
    })
  )

  it.effect(
    "keeps a suspension and a removal that come during the move",
    Effect.fnUntraced(function*() {
      const { east, signUp, west } = yield* Site
      const { id } = yield* signUp(east, "sam")
      const meanwhile = Effect.fnUntraced(function*(step) {
        if (step.startsWith("creating")) {
          yield* query(east, `INSERT INTO sanctions (account, kind) VALUES (${id}, 'suspend')`)
        }
        if (step !== "moving follows") return
        yield* query(east, `INSERT INTO group_removals (group_id, account) VALUES (7, ${id})`)
        // Whatever the move has copied so far arrives before the successor opens.
        const copied = yield* query(east, "SELECT FROM sanctions WHERE kind = 'suspend'")
        yield* hasRows(west, "sanctions WHERE kind = 'suspend'", copied.length)
      }, Effect.orDie)
      const links = losingAnswers(east.running().replication.links, (kind) => kind === "move-open")
      yield* Effect.flip(move(east, "sam", west, undefined, links, meanwhile))
      assert.isNotNull((yield* named(west, "sam")).disabledAt)
      yield* move(east, "sam", west)
      const successor = yield* named(west, "sam")
      yield* hasRows(west, `group_removals WHERE account = ${successor.id}`, 1)
      yield* hasRows(west, `restrictions WHERE account = ${successor.id} AND suspended_at IS NOT NULL`, 1)

      // After a restore, only the other datacenter knows whether a closed account was filled.
      for (const finished of [false, true, undefined]) {
        yield* query(west, `DELETE FROM account_moves WHERE former = ${id}`)
        const known = [{ former: BigInt(id), successor: successor.id, username: "sam", finished }]
        yield* west.run(SqlClient.SqlClient.use((sql) => AdoptAccounts.moves(sql, known)))
        assert.deepStrictEqual(yield* query(west, `SELECT finished FROM account_moves WHERE former = ${id}`), [{
          finished: finished !== false
        }])
      }
    })
  )

  it.effect(
    "gets no successor that can log in before the move has filled it",
    Effect.fnUntraced(function*() {
      const { east, signUp, west } = yield* Site
      const { id } = yield* signUp(east, "dora")
      const links = losingAnswers(east.running().replication.links, (kind) => kind === "move-create")
      yield* Effect.flip(move(east, "dora", west, undefined, links))
      const [{ successor }] = yield* query(west, `SELECT successor FROM account_moves WHERE former = ${id}`)
      yield* query(west, `INSERT INTO sanctions (account, kind) VALUES (${successor}, 'suspend')`)
      const audit = { by: null, reason: "" }
      const unsuspend = west.run(
        SqlClient.SqlClient.use((sql) => SanctionWrites.lift(sql, successor, "suspend", audit))
      )
      yield* Effect.replicateEffect(unsuspend, 2)
      yield* hasRows(east, `accounts WHERE id = ${successor}`, 1)
      yield* hasRows(west, `accounts WHERE id = ${successor} AND disabled_at IS NOT NULL`, 1)
      // The time keeps the erasure from beginning.
      yield* query(east, `INSERT INTO account_removals (account, tried_at) VALUES (${id}, now() + interval '1 day')`)
      assert.match(
        (yield* Effect.flip(move(east, "dora", west))).message,
        /dora is being deleted.*also delete dora in west/
      )
    })
  )

  it.effect(
    "stays a newcomer, and does not become one",
    Effect.fnUntraced(function*() {
      const { east, signUp, west } = yield* Site
      const [, vouched] = [yield* signUp(east, "nina"), yield* signUp(east, "vera")]
      yield* query(east, `UPDATE sign_ups SET vouched = true WHERE account = ${vouched.id}`)
      yield* query(east, "UPDATE sign_ups SET locale = 'ja' WHERE username = 'nina'")
      yield* query(east, "INSERT INTO server_options VALUES ('spam_protection', 'true')")
      for (const name of ["vera", "nina"]) yield* move(east, name, west)
      const newcomers = query(
        west,
        "SELECT a.username, locale FROM accounts a JOIN sign_ups ON account = id WHERE NOT remote AND is_newcomer(id)"
      )
      const found = yield* People.until("nina is a newcomer", newcomers, (rows) => rows.length > 0)
      assert.deepStrictEqual(found, [{ username: "nina", locale: "ja" }])
    })
  )
})
