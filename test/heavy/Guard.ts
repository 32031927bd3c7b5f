/** Makes each read and the usual writes as the heavy and as the light viewer, and records what it costs. */
import type { Names, Viewer } from "@rookery/testkit/heavy/Names"
import * as HotClient from "@rookery/testkit/hot/HotClient"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import type { Json } from "../datacenters/everyRoute/Answers.ts"
import { linkOf } from "../hot/Cast.ts"
import * as Routes from "../hot/Routes.ts"
import type { Meter } from "./Meter.ts"
import * as Reads from "./Reads.ts"
import * as Subjects from "./Subjects.ts"
import * as Table from "./Table.ts"
import { writes } from "./Writes.ts"

type Action = () => Promise<unknown>

const errorOf = (action: Action): Promise<string | undefined> => action().then(() => undefined, String)

const untilSuccess = (action: Action): Promise<unknown> =>
  Effect.runPromise(eventually(Effect.promise(() => errorOf(action)), (error) => error === undefined))

const make = async (meter: Meter, names: Names) => {
  const [rows, requests] = [new Array<Table.Row>(), new Set<string>()]
  const subjects = new Map<Viewer, Record<string, string>>()
  for (const viewer of [names.light, names.heavy]) subjects.set(viewer, await Subjects.make(meter, names, viewer))

  const fill = (viewer: Viewer, text: string): string =>
    text.replaceAll(/\{(\w+)\}/g, (_, name: string) => subjects.get(viewer)![name]!)
  const requestOf = (viewer: Viewer, path: string): string => {
    const request = `GET ${fill(viewer, path)}`
    requests.add(HotClient.partsOf(request).join(" "))
    return request
  }

  const call = async (action: Action): Promise<Table.Call> => {
    const { buffers, plans, result } = await meter.measure(() => errorOf(action))
    return { buffers, statements: plans.length, error: result }
  }
  /** `callOf` returns nothing if the viewer has no such page. For the light viewer, the first page then counts. */
  const compare = async (read: string, callOf: (viewer: Viewer) => (() => Promise<Table.Call>) | undefined) => {
    const [asLight, asHeavy] = [callOf(names.light), callOf(names.heavy)]
    if (asHeavy === undefined) return
    const light = asLight === undefined
      ? rows.findLast((row) => read.startsWith(`${row.read}, `))!.light
      : [await asLight(), await asLight()]
    const row = { read, light, heavy: [await asHeavy(), await asHeavy()] }
    // On a slow machine, an entry of a cache may expire between two calls.
    if (Table.isTooCostly(row)) row.heavy.push(await asHeavy())
    rows.push(row)
  }

  /** Of a list, it also reads the second page, and from there the first again. */
  const read = async (path: string, name: string = path): Promise<void> => {
    const pages = new Map([names.light, names.heavy].map((viewer): [Viewer, string | undefined] => [viewer, path]))
    for (const [suffix, relation] of [["", "next"], [", next page", "prev"], [", and back", "next"]] as const) {
      await compare(name + suffix, (viewer) => {
        const page = pages.get(viewer)
        pages.delete(viewer)
        return page === undefined ? undefined : () =>
          call(async () => {
            pages.set(viewer, linkOf(await HotClient.send(meter.url, viewer, requestOf(viewer, page)), relation))
          })
      })
    }
  }

  /** Makes all steps twice, and returns the calls of each step. */
  const writeAs = async (viewer: Viewer, steps: ReadonlyArray<string>): Promise<ReadonlyArray<Table.Calls>> => {
    const calls: Array<Table.Call> = []
    for (const step of [...steps, ...steps]) {
      calls.push(
        await call(async () => {
          const { body }: Json = await HotClient.send(meter.url, viewer, fill(viewer, step))
          subjects.get(viewer)!["previous"] = body.id
        })
      )
    }
    return steps.map((_, i) => [calls[i]!, calls[steps.length + i]!])
  }
  const write = async (steps: ReadonlyArray<string>): Promise<void> => {
    const [light, heavy] = [await writeAs(names.light, steps), await writeAs(names.heavy, steps)]
    rows.push(...steps.map((read, i) => ({ read, light: light[i]!, heavy: heavy[i]! })))
  }

  let sent = 0
  /** Returns the costs of opening the stream, and of a post that is written and delivered to it. */
  const listen = async (viewer: Viewer, path: string, parameters: string) => {
    let reader: ReadableStreamDefaultReader<string> | undefined
    let text = ""
    const readUntil = async (wanted: string): Promise<void> => {
      while (!text.includes(wanted)) {
        const { done, value } = await reader!.read()
        if (done) throw new Error(`the stream ended without ${wanted}`)
        text += value
      }
    }
    const opening = await call(async () => {
      const { body } = await HotClient.open(meter.url, viewer, requestOf(viewer, path))
      reader = body!.pipeThrough(new TextDecoderStream()).getReader()
      await readUntil("\n")
    })
    const event = await call(async () => {
      const [post, word] = [Object.fromEntries(new URLSearchParams(fill(viewer, parameters))), `event${sent++}x`]
      await HotClient.send(meter.url, Subjects.friendOf(names), "POST v1/statuses", {
        ...post,
        status: `${post["status"]} ${word}`
      })
      await readUntil(word)
    })
    await reader?.cancel()
    const cursor = text.split("\n").slice(0, -1).findLast((line) => line.startsWith("id: "))
    if (cursor !== undefined) subjects.get(viewer)!["cursor"] = cursor.slice("id: ".length)
    return { opening, event }
  }
  const stream = async (path: string, parameters: string): Promise<void> => {
    await compare(`${path}, opening`, (viewer) => async () => (await listen(viewer, path, parameters)).opening)
    await compare(`${path}, a post`, (viewer) => async () => (await listen(viewer, path, parameters)).event)
  }

  const promote = async (viewer: Viewer): Promise<void> => {
    await meter.query(`UPDATE accounts SET admin = true, role = 'owner' WHERE id = ${viewer.id}`)
    await meter.query(`INSERT INTO group_roles VALUES (${names.group(0).id}, ${viewer.id}, 'moderator')`)
    await untilSuccess(() => HotClient.send(meter.url, viewer, "GET x/admin/settings"))
  }
  return { rows, requests, read, stream, write, promote }
}

export const play = async (meter: Meter, names: Names, isWanted: (path: string) => boolean = () => true) => {
  const { promote, read, requests, rows, stream, write } = await make(meter, names)
  // A ranking has a short deadline, which it misses until the runner has loaded the recent engagement.
  await untilSuccess(() =>
    HotClient.send(meter.url, names.owner, `GET x/timelines/for-you/explain?status_id=${names.answerIds.at(0)}`)
  )
  for (const path of Reads.ofMembers.filter(isWanted)) await read(path)
  for (const [path, parameters] of Object.entries(Reads.streams)) if (isWanted(path)) await stream(path, parameters)
  for (const steps of writes) if (steps.some(isWanted)) await write(steps)
  for (const viewer of [names.light, names.heavy]) await promote(viewer)
  for (const path of Reads.ofStaff.filter(isWanted)) await read(path)
  // Only the posts after a member's joining count as unread.
  await meter.query(
    "UPDATE follows SET created_at = now() - interval '61 days' WHERE followee IN (SELECT account FROM groups)"
  )
  for (const path of ["x/groups/mine", "x/groups"].filter(isWanted)) await read(path, `${path}, all posts unread`)
  return {
    table: Table.format(rows),
    problems: [...Table.problems(rows), ...Routes.problems(meter.settings, requests, Reads.scope)]
  }
}
