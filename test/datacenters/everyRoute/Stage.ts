/**
 * Sends the story's requests, each to the next front, and records the answers.
 *
 * Whoever made the last writes goes on at once, since people read their own writes (I6). A request by anybody else
 * waits until those writes have settled.
 */
import { vi } from "@effect/vitest"
import { filledIn, type Page } from "@rookery/testkit/Browser"
import { inspect } from "node:util"
import * as EventStream from "../EventStream.ts"
import { type Answer, type Json, makeMapping } from "./Answers.ts"
import { patience } from "./Background.ts"
import { publicUrl, type Servers } from "./Servers.ts"

export interface Step {
  /** The same in both plays. */
  readonly key: string
  readonly chapter: string
  /** File and line in the story. */
  readonly place: string
  readonly by: string
  readonly route: string
  /** The names in the query. */
  readonly parameters: ReadonlyArray<string>
  /** Whether writes have not settled yet. */
  readonly isAtOnce: boolean
  readonly answer: Answer
}

interface Options {
  readonly headers?: Record<string, string>
  /** The request must get status 400 or more. All others must succeed. */
  readonly isRefused?: boolean
  /** A read of an earlier chapter. It may get any status, since the story has gone on. */
  readonly isRepeated?: boolean
  /** Returns the part of the body to compare, if the rest differs even between two runs on one server. */
  readonly steady?: (body: Json) => Json
  /** Repeats a read until this holds. For work that `settle` cannot see. */
  readonly until?: (body: Json) => boolean
}

export const refused: Options = { isRefused: true }

interface Reply extends Page {
  readonly body: Json
}

/** The encoding depends on the length. */
const unsteadyHeaders = new Set([
  "connection",
  "content-encoding",
  "content-length",
  "date",
  "keep-alive",
  "last-modified",
  "transfer-encoding",
  "x-request-id"
])

const answerOf = ({ body, headers, status }: Reply): Answer => ({
  status,
  headers: Object.fromEntries(
    [...headers].filter(([name]) => !unsteadyHeaders.has(name))
      .map(([name, value]) => [name, name === "etag" ? "ANY" : value])
  ),
  body
})

const replyOf = async (response: Response): Promise<Reply> => {
  const { headers, status } = response
  const [type, text] = [headers.get("content-type") ?? "", await response.text()]
  const isText = type.startsWith("text/") || type.includes("xml")
  const body = text === "" ? "" : type.includes("json") ? JSON.parse(text) : isText ? text.split("\n") : "a file"
  return { status, headers, location: headers.get("location"), text, body }
}

/** Takes a path below `/api/`, an absolute path, or a link of the server. */
const pathOf = (address: string): string => {
  const url = new URL(address, `${publicUrl}/api/`)
  if (url.origin !== publicUrl) throw new Error(`${address} is not on this server`)
  return url.pathname + url.search
}

/** Above the last of three items, `since_id` and `min_id` choose different ones. */
export const paging = "limit=3"

/** Returns the value of a parameter in the `Link` header. */
const linkedIn = ({ headers }: Reply, parameter: string): string | undefined =>
  headers.get("link")?.split(/[?&>]/).find((pair) => pair.startsWith(`${parameter}=`))?.slice(parameter.length + 1)

const placeInStory = () => /story\/(?!Cast)(\w+\.ts:\d+)/.exec(new Error().stack!)?.[1] ?? "?"

interface Direction {
  readonly routeOf: (request: string) => string | undefined
  /** Whether to send a read again. The last effects of replication are in memory, where `settle` cannot see them. */
  readonly wantsAgain: (step: Step, attempts: number) => boolean
}

export const make = (servers: Servers, { routeOf, wantsAgain }: Direction) => {
  const steps: Array<Step> = []
  const faults: Array<string> = []
  const mapped = makeMapping()
  const counts = new Map<string, number>()
  const reads: Array<() => Promise<unknown>> = []
  let writer: object | undefined
  let chapter = ""

  const settle = async () => {
    await servers.settle()
    writer = undefined
  }

  /** Returns a function that makes a step of an answer. */
  const nextStep = (place: string, by: string, request: string) => {
    const route = routeOf(request) ?? request
    const kind = `${chapter}: ${by}: ${route}`
    counts.set(kind, (counts.get(kind) ?? 0) + 1)
    const parameters = [...new URLSearchParams(request.split("?")[1]).keys()]
    const known = {
      key: `${kind} #${counts.get(kind)}`,
      chapter,
      place,
      by,
      route,
      parameters,
      isAtOnce: writer !== undefined
    }
    return (answer: Answer): Step => ({ ...known, answer: mapped(answer) })
  }

  /** A person or a program, with a browser and perhaps a token. */
  const actor = (name: string, firstFront = 0) => {
    const self = { username: name, id: "", token: "" }
    const jar = new Map<string, string>()
    let turn = firstFront
    const nextFront = () => servers.cell(turn++).url

    const fetchOnce = async (
      front: string,
      method: string,
      path: string,
      body: Json,
      options: Options
    ): Promise<Reply> => {
      const isJson = body !== undefined && !(body instanceof FormData || body instanceof URLSearchParams)
      const headers = {
        ...self.token !== "" && { authorization: `Bearer ${self.token}` },
        ...jar.size > 0 && { cookie: [...jar].map((pair) => pair.join("=")).join("; ") },
        ...isJson && { "content-type": "application/json" },
        ...options.headers
      }
      const sent = isJson ? JSON.stringify(body) : body
      const response = await fetch(front + path, { method, headers, redirect: "manual", ...sent && { body: sent } })
      for (const cookie of response.headers.getSetCookie()) {
        const [key, value] = cookie.split(";")[0]!.split("=")
        jar.set(key!, value!)
      }
      const reply = await replyOf(response)
      // Browsers send the form again, and show nothing in between.
      return reply.status === 307 ? fetchOnce(nextFront(), method, pathOf(reply.location!), body, options) : reply
    }

    const send = async (place: string, request: string, body?: Json, options: Options = {}): Promise<Reply> => {
      const [method, path] = [request.split(" ")[0]!, pathOf(request.slice(request.indexOf(" ") + 1))]
      const { isRefused = false, isRepeated = false, steady = (all) => all, until } = options
      if (writer !== undefined && writer !== self) await settle()
      const [front, stepOf] = [nextFront(), nextStep(place, name, `${method} ${path}`)]
      const isRepeatable = method === "GET" && path.startsWith("/api/") && writer === undefined
      const deadline = Date.now() + patience.timeout
      for (let attempts = 1;; attempts++) {
        const reply = await servers.replicateDuring(fetchOnce(front, method, path, body, options))
        const step = stepOf(answerOf(reply.status < 400 ? { ...reply, body: steady(reply.body) } : reply))
        const isEarly = until !== undefined && reply.status < 400 && !until(reply.body)
        // A busy machine misses the deadline of "For you", on one server as on cells.
        const isDegraded = isRepeatable && reply.headers.get("x-rookery-degraded") === "popular"
        if (isEarly || isDegraded ? Date.now() < deadline : isRepeatable && wantsAgain(step, attempts)) {
          await new Promise((resolve) => setTimeout(resolve, 20 * attempts))
          if (isEarly) await settle()
          continue
        }
        steps.push(step)
        if (isEarly || !isRepeated && reply.status >= 400 !== isRefused) {
          faults.push(`${place} ${name}: ${step.route}: ${reply.status} ${reply.text.slice(-300)}`)
        }
        if (method !== "GET") writer = self
        else if (path.startsWith("/api/") && !isRepeated) {
          reads.push(() =>
            send(place, request, undefined, { headers: options.headers ?? {}, steady, isRepeated: true })
          )
        }
        return reply
      }
    }

    const browse = async (place: string, request: string, form?: URLSearchParams, options?: Options): Promise<Page> => {
      const page = await send(place, request, form, { ...options, headers: { accept: "text/html" } })
      // The web app is not here, and other addresses are those of clients and providers.
      const isOurs = page.location?.startsWith("/") && routeOf(`GET ${page.location}`) !== undefined
      return isOurs ? browse(place, `GET ${page.location}`) : page
    }

    /** Sends "METHOD path", and returns the body of the answer. */
    const call = async (request: string, body?: Json, options?: Options): Promise<Json> =>
      (await send(placeInStory(), request, body, options)).body

    return Object.assign(call, {
      self,
      /** Reads a list page by page, and returns all items. */
      pages: async (address: string): Promise<Array<Json>> => {
        const [place, items] = [placeInStory(), [] as Array<Json>]
        for (let next: string | undefined = address; next !== undefined;) {
          const { body, headers }: Reply = await send(place, `GET ${next}`)
          items.push(...body)
          next = /<([^<>]*)>; rel="next"/.exec(headers.get("link") ?? "")?.[1]
        }
        return items
      },
      /**
       * Reads an address with each of these queries added, once all writes have settled. `paging` stands for those that
       * page by ids, and needs a list that is not empty.
       */
      vary: async (address: string, ...queries: ReadonlyArray<string>): Promise<void> => {
        const place = placeInStory()
        const read = (query: string) => send(place, `GET ${address}${address.includes("?") ? "&" : "?"}${query}`)
        if (writer !== undefined) await settle()
        for (const query of queries) {
          const reply = await read(query)
          if (query !== paging) continue
          const id = linkedIn(reply, "max_id") ?? linkedIn(reply, "min_id") ?? linkedIn(reply, "since_id") ??
            (reply.body.statuses ?? reply.body).at?.(-1)?.id
          if (id === undefined) faults.push(`${place} ${name}: ${address} has nothing to page through`)
          else for (const bound of ["max_id", "since_id", "min_id"]) await read(`limit=1&${bound}=${id}`)
        }
      },
      /** Reads an address, and then the page that its cursor names. */
      twoPages: async (address: string): Promise<void> => {
        const place = placeInStory()
        await send(place, `GET ${address}&cursor=${linkedIn(await send(place, `GET ${address}`), "cursor")}`)
      },
      /** Opens a page, and follows redirects. */
      visit: (address: string, options?: Options) => browse(placeInStory(), `GET ${address}`, undefined, options),
      /** Sends the form of a page. `step` is the button that is pressed. */
      submit: (page: Page, typed: Record<string, string> = {}, options?: Options) => {
        const { action, fields } = filledIn(page, typed, typed["step"] && `name="step" value="${typed["step"]}"`)
        return browse(placeInStory(), `POST ${action}`, fields, options)
      },
      /** Opens a stream. Returns a function that waits for so many events, records them, and gives the last cursor. */
      listen: async (address: string) => {
        const [place, path, events] = [placeInStory(), pathOf(address), [] as Array<Json>]
        const [abort, opened] = [new AbortController(), Promise.withResolvers<void>()]
        let cursor: string | undefined
        const take = ({ data, event, id }: EventStream.Received) => {
          cursor = id ?? cursor
          // The moment of this event follows the change log, not the story.
          if (event && event !== "notifications_changed") {
            events.push({ type: event, payload: data.startsWith("{") ? JSON.parse(data) : data })
          }
        }
        const options = { token: self.token, path, cursor: undefined, signal: abort.signal, take }
        const status = EventStream.read(nextFront(), { ...options, onOpen: opened.resolve })
          .catch((error) => abort.signal.aborted ? 200 : Promise.reject(error))
        await Promise.race([opened.promise, status])
        return async (count: number, steady: (events: Array<Json>) => Json) => {
          await vi.waitUntil(() => steady(events).length >= count, patience)
            .catch(() => faults.push(`${place} ${name}: ${path} has ${events.length} of ${count} events`))
          abort.abort()
          steps.push(nextStep(place, name, `GET ${path}`)({ status: await status, headers: {}, body: steady(events) }))
          return cursor
        }
      }
    })
  }

  /** A chapter that throws does not keep the later ones from showing their differences. */
  const play = async (name: string, run: () => Promise<unknown>) => {
    chapter = name
    await run().then(settle).catch((error) => faults.push(`the chapter ${name} ended early: ${inspect(error)}`))
  }

  /** Sends all reads of the API again. */
  const repeatReads = async () => {
    for (const read of reads) await read()
  }

  return { actor, settle, play, repeatReads, steps, faults }
}

export type Stage = ReturnType<typeof make>
export type Actor = ReturnType<Stage["actor"]>
