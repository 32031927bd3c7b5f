/** Three cells with a front each, and their people. */
import * as Accounts from "@rookery/cluster/admin/Accounts"
import { Effect, Exit, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Deployment from "../inProcess/Deployment.ts"
import * as Fronts from "../inProcess/Fronts.ts"
import * as People from "../People.ts"

export const rows = (at, query) => at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(query)))

/** Paths begin after `/api`. */
export const clientOf = (person) => {
  const call = (path, request = {}) =>
    People.call(`${person.frontsUrl}/api${path}`, { ...request, token: person.token })
  const { api, ...actions } = People.at(person)
  const get = (path) => api(`/..${path}`)
  const send = (method, path, body = {}) => api(`/..${path}`, { method, body })
  return { ...person, ...actions, call, get, send }
}

export const names = (accounts) => accounts.map(({ username }) => username)

/** Ann owns the server. Her cell is `east`; `west` has bob and cat, and `south` has dan and eve. */
export const startWith = Effect.fnUntraced(function*(options) {
  const { all } = yield* Deployment.make({
    ...options,
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 3,
    // Makes the answers late that rely on replication.
    delayMillisMax: 150,
    copiesMax: 1,
    gossip: { rowMillis: 7 * 86_400_000 }
  })
  const scopes = yield* Effect.forEach(all, () => Effect.flatMap(Effect.scope, (scope) => Scope.fork(scope)))
  // Without a name for the site, people get their account at the front that they ask.
  const serve = (at, topology = {}) =>
    Fronts.serve(at, {
      topology: { datacenters: { ...at.running().replication.datacenters, cells: [0, 1, 2] }, ...topology }
    })
  const urls = yield* Effect.forEach(all, (at, i) => Scope.provide(serve(at), scopes[i]))
  const everywhere = (condition) =>
    Effect.forEach(
      all,
      (at) => People.until(condition, rows(at, `SELECT WHERE ${condition}`), (found) => found.length > 0)
    )
  yield* everywhere("(SELECT count(*) FROM datacenter_levels) = 2")

  const join = Effect.fnUntraced(function*(name, cell) {
    const person = yield* People.soon(`${name} signs up`, People.signUp(urls[cell], name))
    const { run } = all[cell]
    yield* rows(all[cell], `UPDATE accounts SET email = '${name}@cell${cell}.example' WHERE id = ${person.id}`)
    if (name !== "ann") return clientOf(person)
    yield* run(Accounts.setRole(name, "owner"))
    return clientOf({ ...person, token: yield* run(Accounts.token(name, "")) })
  })
  const [ann, amy, bob, cat, dan, eve] = yield* Effect.forEach(
    ["ann", "amy", "bob", "cat", "dan", "eve"],
    (name, i) => join(name, Math.floor(i / 2))
  )
  yield* everywhere("(SELECT count(*) FROM accounts WHERE username <> '') = 6")
  const stopFront = (cell) => Scope.close(scopes[cell], Exit.void)
  return { all, everywhere, join, serve, stopFront, ann, amy, bob, cat, dan, eve }
})

export const start = startWith({})
