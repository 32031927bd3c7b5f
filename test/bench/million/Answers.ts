/** Sends the same reads to two checkouts with the same data, and compares the answers. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { isDeepStrictEqual } from "node:util"
import type { BenchOptions } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import { tokenOf } from "../load/Tokens.ts"
import type { Data } from "./Data.ts"
import * as Server from "./Server.ts"

const readsWanted = 2_000
const publicUrl = "https://rookery.example"

const get = async (port: number, path: string, token: string) => {
  const answer = await fetch(`http://127.0.0.1:${port}${path}`, { headers: { authorization: `Bearer ${token}` } })
  // Each server signs the addresses of private pictures with a key of its own.
  const body: unknown = JSON.parse((await answer.text()).replaceAll(/(\?ticket=\d+)\.[^"]*/g, "$1"))
  return { status: answer.status, link: answer.headers.get("link"), body }
}

export const compare = Effect.fnUntraced(function*(data: Data, other: string, options: BenchOptions) {
  const servers = yield* Effect.forEach(
    [undefined, other],
    (checkout) =>
      Effect.flatMap(
        data.copyFor(checkout, "fresh"),
        ({ folder }) => Server.start(folder, checkout, options, { PUBLIC_URL: publicUrl })
      )
  )
  const random = Seeded.make(options.seed)
  const differences: Array<object> = []
  const counts = { reads: 0, refused: 0 }
  const visit = async (token: string): Promise<void> => {
    const read = async (path: string) => {
      const [own, theirs] = await Promise.all(servers.map(({ port }) => get(port, path, token)))
      counts.reads++
      if (own!.status !== 200) counts.refused++
      if (!isDeepStrictEqual(own, theirs)) differences.push({ path, token, own, theirs })
      return own!
    }
    const twoPages = async (path: string): Promise<unknown> => {
      const { body, link } = await read(path)
      if (link !== null) await read(link.slice(publicUrl.length + 1, link.indexOf(">")))
      return body
    }
    const home = await twoPages(`/api/v1/timelines/home?limit=${random.pick([5, 20, 40])}`) as Array<{ id: string }>
    await twoPages(`/api/${random.pick(["v1", "v2", "v2"])}/notifications?limit=${random.pick([5, 20])}`)
    if (home.length > 0) await read(`/api/v1/statuses/${random.pick(home).id}/context`)
  }
  while (counts.reads < readsWanted * options.scale) {
    yield* Effect.promise(() => visit(tokenOf(data.people.anyActive(random))))
  }
  writeFileSync(join(options.out, "differences.json"), JSON.stringify(differences, undefined, 2))
  return {
    title: "Answers beside those of the other checkout (differences.json)",
    columns: ["reads", "refused", "different"],
    rows: [[counts.reads, counts.refused, differences.length]]
  } satisfies Table
}, Effect.scoped)
