/** Reads one person's home timeline at fixed times, even if earlier reads have no answer yet. */
import { Effect } from "effect"
import { Agent, get } from "node:http"
import * as Histogram from "../harness/Histogram.ts"

export interface ReadOptions {
  readonly port: number
  readonly token: string
  readonly seconds: number
}

export interface Reading {
  /**
   * Milliseconds from the planned time of a request to the end of its answer. A failed request counts as the longest
   * wait.
   */
  readonly latency: Histogram.Summary
  /** Number of failed requests by error. */
  readonly errors: Readonly<Record<string, number>>
}

const everyMillis = 200
const longestMillis = 10_000
const pageLength = 20
/** Every fifth request opens a new connection, as real clients sometimes do. The others reuse open ones. */
const newConnectionEvery = 5

/** Throws if the answer is not a full page. */
const checkPage = (status: number | undefined, body: string): void => {
  if (status !== 200) throw new Error(`status ${status}`)
  const page: unknown = JSON.parse(body)
  if (!Array.isArray(page) || page.length !== pageLength) throw new Error("not a full page")
}

export const readOne = (
  { port, token }: Omit<ReadOptions, "seconds">,
  agent: Agent | false,
  signal: AbortSignal
): Promise<void> =>
  new Promise((resolve, reject) => {
    const path = `/api/v1/timelines/home?limit=${pageLength}`
    const request = get(
      { host: "127.0.0.1", port, path, agent, signal, headers: { authorization: `Bearer ${token}` } },
      (response) => {
        let body = ""
        response.setEncoding("utf8").on("data", (text: string) => {
          body += text
        })
        response.once("error", reject)
        response.once("end", () => {
          try {
            resolve(checkPage(response.statusCode, body))
          } catch (error) {
            reject(error)
          }
        })
      }
    )
    request.once("error", reject)
  })

const reasonOf = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error)
  if (error.name === "AbortError") return "timeout"
  return "code" in error && typeof error.code === "string" ? error.code : error.message
}

const run = async (options: ReadOptions, stop: AbortSignal): Promise<Reading> => {
  const latency = Histogram.make()
  const errors: Record<string, number> = {}
  const agent = new Agent({ keepAlive: true })
  const start = performance.now()
  const one = async (number: number): Promise<void> => {
    const due = start + number * everyMillis
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, due - performance.now())))
    if (stop.aborted) return
    const signal = AbortSignal.any([
      stop,
      AbortSignal.timeout(Math.max(0, Math.ceil(due + longestMillis - performance.now())))
    ])
    try {
      await readOne(options, number % newConnectionEvery === 0 ? false : agent, signal)
      Histogram.record(latency, performance.now() - due)
    } catch (error) {
      const reason = reasonOf(error)
      errors[reason] = (errors[reason] ?? 0) + 1
      Histogram.record(latency, longestMillis)
    }
  }
  await Promise.all(
    Array.from({ length: Math.floor(options.seconds * 1_000 / everyMillis) }, (_, number) => one(number))
  )
  agent.destroy()
  return { latency: Histogram.summary(latency), errors }
}

/** Reads for the given number of seconds, and waits for the last answers. */
export const read = (options: ReadOptions): Effect.Effect<Reading> => Effect.promise((signal) => run(options, signal))
