/** The staff's lists follow the counts in their badges. */
import { InfiniteQueryObserver, QueryClient } from "@tanstack/react-query"
import { expect, onTestFinished, test, vi } from "vitest"
import { polled, reloadQueues, totalOf } from "../src/admin/Waiting.ts"

const counts = { reports: "reports", held: "heldPosts", applications: "applications", appeals: "appeals" }
const before = { reports: 0, heldPosts: 0, applications: 0, appeals: 0 }

test.each(Object.keys(counts))("the open list of %s reloads only when its own count changes", async (open) => {
  vi.stubGlobal("location", { pathname: `/admin/${open}` })
  onTestFinished(() => void vi.unstubAllGlobals())
  const [client, queryFn] = [new QueryClient(), () => []]
  const list = new InfiniteQueryObserver(client, { queryKey: ["admin", "list"], queryFn, getNextPageParam: () => null })
  onTestFinished(list.subscribe(() => {}))
  for (const [section, count] of Object.entries(counts)) {
    await vi.waitUntil(() => client.isFetching() === 0)
    reloadQueues(client, before, { ...before, [count]: 1 })
    expect([section, client.isFetching()]).toEqual([section, section === open ? 1 : 0])
  }
})

test("the badge adds up beside a front of 0.11, which counts no held posts", () => {
  expect(totalOf({ reports: 2, applications: 1, appeals: 0 })).toBe(3)
})

test("a queue polls only while few of its pages are loaded", () => {
  const intervalWith = (length) => polled.refetchInterval({ state: { data: { pages: Array.from({ length }) } } })
  expect([3, 4].map(intervalWith)).toEqual([60_000, false])
})
