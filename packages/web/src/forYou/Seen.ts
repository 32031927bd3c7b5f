/** Tells the server which posts of "For you" were on the screen. A post that was only loaded comes again. */
import { type RefCallback, useCallback, useEffect, useMemo } from "react"
import type { Api } from "../api/Api.ts"
import { routesOf } from "./Queries.ts"

/** Posts that appear within this time share a request. */
const gatherMillis = 1_000

/** The most that a request may name. */
const idsMax = 100

/** A post must reach above the lowest part of the screen. */
const rootMargin = "0px 0px -15% 0px"

const makeReporter = (api: Api) => {
  const known = new Set<string>()
  let waiting: Array<string> = []
  let timer: ReturnType<typeof setTimeout> | undefined
  /** After a failure the posts come once more, which is not worth a message. */
  const flush = async (): Promise<void> => {
    clearTimeout(timer)
    const statusIds = waiting
    waiting = []
    if (statusIds.length === 0) return
    await routesOf(api).seen.create({ statusIds }, { requestInit: { keepalive: true } })
      .catch(() => statusIds.forEach((id) => known.delete(id)))
  }
  const add = (id: string): void => {
    if (known.has(id)) return
    known.add(id)
    if (waiting.push(id) === 1) timer = setTimeout(() => void flush(), gatherMillis)
    if (waiting.length === idsMax) void flush()
  }
  return { add, flush }
}

export type Reporter = ReturnType<typeof makeReporter>

export const useReporter = (api: Api): Reporter => {
  const reporter = useMemo(() => makeReporter(api), [api])
  useEffect(() => {
    const flush = (): void => void reporter.flush()
    document.addEventListener("visibilitychange", flush)
    return () => {
      document.removeEventListener("visibilitychange", flush)
      flush()
    }
  }, [reporter])
  return reporter
}

/** Returns the `ref` of a post's element. */
export const useSeen = ({ add }: Reporter, id: string): RefCallback<HTMLElement> =>
  useCallback((element) => {
    const observer = new IntersectionObserver((entries) => entries.some((one) => one.isIntersecting) && add(id), {
      rootMargin
    })
    if (element !== null) observer.observe(element)
    return () => observer.disconnect()
  }, [add, id])
