/** Makes accounts, posts, pictures and secrets in the ways that need no route, or a second cell. */
import { assert, inject, it } from "@effect/vitest"
import * as Accounts from "@rookery/cluster/admin/Accounts"
import * as ImportGraph from "@rookery/cluster/admin/graph/ImportGraph"
import * as ImportReserved from "@rookery/cluster/admin/graph/ImportReserved"
import * as Registry from "@rookery/datacenters/identity/Registry"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { defaultLimits } from "@rookery/front/Settings"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, References } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Apps from "../apps/AppClient.ts"
import { importInto, linesOf, person, post, repost } from "../apps/Data.ts"
import { png } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { move } from "../datacenters/inProcess/Moving.ts"
import { query } from "../datacenters/inProcess/People.ts"
import * as Written from "./Written.ts"

const accountMachines = (cell: number) => Array.from({ length: 12 }, (_, i) => 100 * cell + 16 + i)

it.live(
  "commands, imports and moves give all that an account has the account's machine number",
  () =>
    Effect.gen(function*() {
      const [secrets, folder] = [yield* Written.watchSecrets, yield* Program.folder]
      const options = { postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2, site: "main", accountMachines }
      const { all, all: [east, west] } = yield* Deployment.make(options)
      const fronts = []
      for (const cell of all) {
        yield* cell.run(Written.watchRows)
        fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
      }
      const onlyOpen = (open) =>
        Effect.forEach(all, (at) => query(at, `UPDATE gossip_datacenters SET takes_accounts = ${at === open}`))
      const [client, { replication }] = [Apps.makeClient(fronts[0][0]), east.running()]

      const olga = { username: "olga", email: "olga@rookery.example", password: "correct horse", admin: true }
      yield* east.run(Effect.flatMap(Registry.make(replication), (registry) => Accounts.create(olga, registry)))
      yield* query(east, "UPDATE accounts SET role = 'owner' WHERE username = 'olga'")
      const owner = { token: yield* east.run(Accounts.token("olga", "0.")) }
      yield* east.run(Accounts.resetLink("olga", { publicUrl: "http://localhost", secretPrefix: "0." }))
      const app = yield* Apps.add(client, owner, "recipes")
      yield* client.ok("PATCH", app.path, { ...owner, json: { spread_accounts: true } })

      writeFileSync(join(folder, "dot.png"), png)
      const objects = yield* east.run(Effect.service(MediaStore))
      for (const at of all) {
        yield* onlyOpen(at)
        yield* Apps.signUp(client, `of_${at.name}`)
        const [ann, bob] = [`ann_${at.name}`, `bob_${at.name}`]
        const lines = linesOf([
          person(ann, { avatar: "dot.png", header: "dot.png" }),
          person(bob),
          post(`soup_${at.name}`, ann, "2021-01-01", { pictures: ["dot.png"] }),
          repost(bob, `soup_${at.name}`, "2022-01-01"),
          // Ids of the same time sort by their machines.
          ...Array.from({ length: 12 }, (_, i) => `${at.name}${i}`).flatMap((name, i, all) => [
            person(name),
            post(name, name, "2023-01-01", i > 0 && { in_reply_to: all[i - 1] }),
            repost(name, all[0], "2023-01-01")
          ])
        ])
        yield* importInto(east, lines, { pictures: { folder, objects, settings: { limits: defaultLimits } } })
      }
      yield* move(east, "of_east", west)

      const file = join(folder, "graph.txt")
      writeFileSync(file, Array.from({ length: 300 }, (_, i) => `${i} ${i + 1}`).join("\n"))
      const graph = { file, postsPerAccount: 2, postTextBytes: 10, threshold: FanoutMode.defaultThreshold }
      yield* east.run(
        Effect.flatMap(ImportReserved.make(replication), (create) => ImportGraph.importGraph(graph, create))
      )

      for (const at of all) {
        const { kinds, wrong } = yield* at.run(Written.check(accountMachines(at.number), secrets))
        assert.includeMembers(kinds, [
          "accounts",
          "media 0",
          "media 1",
          "media 2",
          "oauth_tokens",
          "posts",
          "posts repost"
        ])
        assert.deepStrictEqual(wrong, [], at.name)
        const later = yield* query(
          at,
          "SELECT id > coalesce(reply_to, repost_of) AS is FROM posts WHERE NOT is_remote(id)"
        )
        assert.deepStrictEqual(later.flatMap(({ is }) => is ?? []), Array(24).fill(true))
      }
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Warn")),
  120_000
)
