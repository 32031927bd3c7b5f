/** A cell that is added to a running service serves nobody on the default options. */
import { assert, it } from "@effect/vitest"
import optionsCopied from "@rookery/migrations/released/0154_options_copied"
import { Effect } from "effect"
import { rows } from "../answers/Site.ts"
import * as People from "../People.ts"
import * as Cells from "./Cells.ts"

const web = { files: [], file: () => undefined, page: () => Promise.resolve(undefined) }

/** Adds a cell that has the owner's account, and whose runner copies no tables by itself. */
const addWest = Effect.fnUntraced(function*(cells, owner) {
  cells.stop("east", "west", "poll", "tables")
  const west = yield* cells.deployment.addCell
  const url = yield* cells.serve(west, { web, env: { RATE_LIMIT_EXEMPT: "192.0.2.1" } })
  yield* Cells.holds(west, `EXISTS (SELECT FROM accounts WHERE username = '${owner.name}')`)
  const statusOf = (path) =>
    Effect.promise(async () => {
      const response = await fetch(url + path)
      await response.body.cancel()
      return response.status
    })
  const firstAnswer = (path) => {
    cells.resume("east", "west", "tables")
    return People.until("an answer", statusOf(path), (status) => status !== 503)
  }
  return { west, statusOf, firstAnswer }
})

const story = (name, play) =>
  it.live(
    name,
    Cells.run(function*(cells) {
      yield* Effect.gen(play.bind(undefined, cells, yield* cells.join(cells.east, "owner")))
    }, { datacenters: 1, site: "main" }),
    120_000
  )

story("a joining cell serves nobody before it knows that the server is members-only", function*(cells, owner) {
  const post = yield* owner.post(Cells.secret)
  yield* owner.send("PATCH", "/x/admin/settings", { members_only: true })
  const { firstAnswer, statusOf } = yield* addWest(cells, owner)
  const paths = [`/api/v1/statuses/${post.id}`, "/api/v1/timelines/public"]
  for (const path of [...paths, "/", `/@${owner.name}`, `/@${owner.name}.rss`]) {
    assert.strictEqual(yield* statusOf(path), 503, path)
  }
  assert.strictEqual(yield* statusOf("/health"), 200)
  assert.strictEqual(yield* firstAnswer(paths[0]), 401)
  for (const path of paths) assert.strictEqual(yield* statusOf(path), 401, path)
})

story("its first answer knows the blocked networks, and it has the mail server", function*(cells, owner) {
  yield* owner.send("POST", "/v1/admin/ip_blocks", { ip: "192.0.2.0/24", severity: "no_access" })
  yield* rows(cells.east, "UPDATE ip_blocks SET ip = '127.0.0.0/8'")
  yield* rows(cells.east, "INSERT INTO mail_server VALUES (true, '127.0.0.1', 1, '', '', 'office@rookery.example')")
  const { firstAnswer, statusOf, west } = yield* addWest(cells, owner)
  // A private post makes the runner copy the options, but no blocks.
  yield* rows(west, `INSERT INTO replicated_cursors VALUES (${cells.east.number}, 'server_options', 0)`)
  assert.strictEqual(yield* statusOf("/api/v1/timelines/public"), 503)
  assert.strictEqual(yield* firstAnswer("/api/v1/timelines/public"), 403)
  assert.lengthOf(yield* rows(west, "SELECT FROM mail_server"), 1)
})

story("once its runner has copied the options, a new front serves during a partition", function*(cells, owner) {
  const { west } = yield* addWest(cells, owner)
  cells.resume("east", "west", "poll", "tables")
  yield* Cells.holds(west, "EXISTS (SELECT FROM cluster_settings WHERE name = 'optionsCopied')")
  cells.stop("east", "west", "poll", "tables")
  assert.strictEqual((yield* People.call(`${yield* cells.serve(west)}/api/v2/instance`)).status, 200)
})

story("a cell without people that has served before an upgrade goes on during a partition", function*(cells, owner) {
  const { statusOf, west } = yield* addWest(cells, owner)
  assert.strictEqual(yield* statusOf("/api/v2/instance"), 503)
  yield* west.run(optionsCopied)
  assert.strictEqual((yield* People.call(`${yield* cells.serve(west)}/api/v2/instance`)).status, 200)
})
