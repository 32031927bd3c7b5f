/** The people who call the routes. A request is written as `GET v1/…`, without `/api/`, and must succeed. */
import { assert } from "@effect/vitest"
import * as JobStates from "@rookery/observe/JobStates"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import * as HotClient from "@rookery/testkit/hot/HotClient"
import type { Names, Person } from "@rookery/testkit/hot/Names"
import { soon } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Json } from "../datacenters/everyRoute/Answers.ts"
import * as Rounds from "../jobs/Rounds.ts"
import type { Judge } from "./Judge.ts"
import type { Server } from "./Server.ts"

const settleMillisMax = 600_000

export const linkOf = ({ headers }: HotClient.Answer, relation: string): string | undefined => {
  const link = headers.get("link")?.split(", ").find((one) => one.endsWith(`rel="${relation}"`))
  return link?.slice(link.indexOf("/api/"), link.indexOf(">"))
}

/** The statements of `sql` are not judged. */
export const make = (names: Names, server: Server, sql: SqlClient.SqlClient, judge: Judge) => {
  const requests = new Set<string>()
  const begin = (person: Person | undefined, request: string): void => {
    judge.step = `${person?.username ?? "a visitor"}: ${request}`
    requests.add(HotClient.partsOf(request).join(" "))
  }
  const actor = (person?: Person) => {
    const send = (request: string, body?: object) => {
      begin(person, request)
      return HotClient.send(server.url, person, request, body)
    }
    /** Of a list, it also reads the second page, and from there the first again. */
    const call = async (request: string, body?: object): Promise<Json> => {
      const answer = await send(request, body)
      const next = linkOf(answer, "next")
      const previous = next && linkOf(await send(`GET ${next}`), "prev")
      if (previous) await send(`GET ${previous}`)
      return answer.body
    }
    return Object.assign(call, {
      id: person?.id,
      reads: async (...paths: ReadonlyArray<string>): Promise<void> => {
        for (const path of paths) await call(`GET ${path}`)
      },
      /** Reads a stream until it has sent `wanted`, and returns its text. */
      listens: async (path: string, wanted: string, cause?: () => Promise<unknown>): Promise<string> => {
        begin(person, `GET ${path}`)
        const { body } = await HotClient.open(server.url, person, `GET ${path}`)
        // Lock the body at once: Node cancels an unlocked body when its response is garbage-collected.
        const parts = body!.pipeThrough(new TextDecoderStream())
        await cause?.()
        let text = ""
        for await (const part of parts) {
          if ((text += part).includes(wanted)) return text
        }
        throw new Error(`${path} ended without ${wanted}`)
      }
    })
  }
  const query = (text: string) => Effect.runPromise(sql.unsafe(text))

  /** Runs a round of these jobs, by default of all. */
  const runJobs = async (...only: ReadonlyArray<string>): Promise<void> => {
    for (const job of JobStates.running().filter(({ name }) => only.length === 0 || only.includes(name))) {
      judge.step = `the job ${job.name}`
      if (job.name in Rounds.makeDue) await query(Rounds.makeDue[job.name]!)
      assert.notEqual(await Rounds.runOne(job), "failed", `${job.name}: ${job.warning?.reason}`)
    }
  }
  const settle = () =>
    soon(async () => {
      // The deletions of an account's removal would wait for seconds.
      await query(
        `UPDATE outbox SET claimed_until = now() WHERE kind = ${taskKinds.Removed} AND attempts = 0 AND claimed_until > now()`
      )
      await runJobs("notification-fanouts", "outbox-sweep", "account-removals")
      assert.isEmpty(
        await query(
          "SELECT FROM outbox UNION ALL SELECT FROM notification_fanouts UNION ALL SELECT FROM account_removals LIMIT 1"
        )
      )
    }, settleMillisMax)

  // A scan from either end must pass half of the crowd to find them.
  const middle = Math.floor(names.sizes.followers / 2) + 1
  return {
    names,
    server,
    requests,
    query,
    runJobs,
    settle,
    /** The number of `fan`. The other fans follow. */
    middle,
    fan: actor(names.fan(middle)),
    otherFan: (n: number) => actor(names.fan(middle + n)),
    star: actor(names.cast.star),
    poet: actor(names.cast.poet),
    friend: actor(names.cast.friend),
    moderator: actor(names.cast.moderator),
    newcomer: actor(names.bystander(0)),
    visitor: actor()
  }
}

export type Cast = ReturnType<typeof make>
