/**
 * Tests that the app shows the same, whatever the order of answers, and that no copy of a post or an account stays old.
 */
import { soon } from "@rookery/testkit/runner/Waiting"
import { InfiniteQueryObserver, QueryClient } from "@tanstack/react-query"
import { expect, test, vi } from "vitest"
import type { Post } from "../src/api/Api.ts"
import { changePost, removePost } from "../src/api/Cache.ts"
import { shareFreshCopies, showNotified } from "../src/api/Freshness.ts"
import { itemsOf, nextOf, readPage } from "../src/api/Pages.ts"
import { saveQuery } from "../src/api/Saving.ts"

const makeQueries = () => new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
const ada = { id: "7", displayName: "Ada", avatar: "old.png", avatarStatic: "old.png" }
const post = (id: string, more = {}) => ({ id, account: ada, favourited: false, favouritesCount: 0, ...more }) as Post
const like = (one: Post): Post => ({ ...one, favourited: true })
const link = (query: string) => `<https://rookery.example/list?${query}>; rel="next"`

test("an item on two pages is shown once, as the first page has it", () => {
  const pages = [[{ id: "a", n: 1 }, { id: "b", n: 1 }], [{ id: "b", n: 2 }, { id: "c", n: 2 }]]
  expect(itemsOf({ pages: pages.map((items) => ({ items, next: undefined })) }))
    .toEqual([{ id: "a", n: 1 }, { id: "b", n: 1 }, { id: "c", n: 2 }])
})

test("a cursor leaves the filters of the request alone", () => {
  expect(nextOf(link("types[]=follow&types[]=follow_request&limit=30&max_id=9"))).toEqual({ max_id: "9" })
})

test("a list goes on after an empty page, but not if its cursor stands still", async () => {
  const list = async () => ({ data: [], headers: new Headers({ link: link("max_id=5") }) })
  expect((await readPage(list, { max_id: "9" })).next).toEqual({ max_id: "5" })
  expect((await readPage(list, { max_id: "5" })).next).toBeUndefined()
})

test("changes reach the server one by one, and an early answer does not undo a later change", async () => {
  const queries = makeQueries()
  queries.setQueryData(["relation"], { following: false })
  const answers = [Promise.withResolvers<object>(), Promise.withResolvers<object>()]
  const sends = answers.map(({ promise }) => vi.fn<() => Promise<object>>(() => promise))
  const [first, second] = [true, false].map((following, i) =>
    saveQuery(queries, ["relation"], { following }, sends[i]!)
  )
  await soon(() => expect(sends[0]).toHaveBeenCalled())
  expect(sends[1]).not.toHaveBeenCalled()
  answers[0]!.resolve({ following: true })
  await first
  expect(queries.getQueryData(["relation"])).toEqual({ following: false })
  answers[1]!.reject(new Error("refused"))
  await expect(second).rejects.toThrow("refused")
  expect(queries.getQueryData(["relation"]), "the server has only the first change").toEqual({ following: true })
})

test("if all changes fail, the value from before the first returns", async () => {
  const queries = makeQueries()
  queries.setQueryData(["relation"], { note: "" })
  const fail = () => Promise.reject<object>(new Error("offline"))
  await Promise.allSettled(["a", "b"].map((note) => saveQuery(queries, ["relation"], { note }, fail)))
  expect(queries.getQueryData(["relation"])).toEqual({ note: "" })
})

test("a read from before a change does not undo it", async () => {
  const queries = makeQueries()
  queries.setQueryData(["relation"], { following: false })
  const answer = Promise.withResolvers<object>()
  const read = queries.prefetchQuery({ queryKey: ["relation"], queryFn: () => answer.promise })
  await saveQuery(queries, ["relation"], { following: true }, async () => ({ following: true }))
  answer.resolve({ following: false })
  await read
  expect(queries.getQueryData(["relation"])).toEqual({ following: true })
})

test("a like, a count and a deletion survive the next page that was loading", async () => {
  const queries = makeQueries()
  const second = Promise.withResolvers<{ items: Array<Post> }>()
  const list = new InfiniteQueryObserver(queries, {
    queryKey: ["posts", { kind: "home" }],
    queryFn: ({ pageParam }) => pageParam === 0 ? { items: [post("3"), post("2")] } : second.promise,
    initialPageParam: 0,
    getNextPageParam: () => 1
  })
  await list.refetch()
  const loading = list.fetchNextPage()
  changePost(queries, "3", like, true)
  changePost(queries, "3", (one) => ({ ...one, favouritesCount: one.favouritesCount + 1 }))
  removePost(queries, "2")
  second.resolve({ items: [post("1")] })
  await loading
  expect(queries.getQueryData(["posts", { kind: "home" }])).toMatchObject({
    pages: [{ items: [post("3", { favourited: true, favouritesCount: 1 })] }, { items: [post("1")] }]
  })
})

test("a post that was opened renews its copies, and keeps the like that its answer missed", async () => {
  const queries = makeQueries()
  shareFreshCopies(queries)
  queries.setQueryData(["posts", "pinned", "7"], [post("5", { pinned: true })])
  const answer = Promise.withResolvers<Post>()
  void queries.prefetchQuery({ queryKey: ["posts", "one", "5"], queryFn: () => answer.promise })
  changePost(queries, "5", like, true)
  answer.resolve(post("5", { content: "edited", pinned: false }))
  await soon(() =>
    expect(queries.getQueryData(["posts", "pinned", "7"]))
      .toEqual([post("5", { content: "edited", favourited: true, pinned: true })])
  )
})

test("a profile that was read renews name and picture in all lists, and nothing else", async () => {
  const queries = makeQueries()
  shareFreshCopies(queries)
  const other = post("7", { account: { ...ada, id: "8" } })
  queries.setQueryData(["posts", "pinned", "8"], [other, { ...other, id: "9", reblog: post("1") }], { updatedAt: 5 })
  const renamed = { ...ada, displayName: "Ada Birk", avatar: "new.png" }
  await queries.prefetchQuery({ queryKey: ["account", "ada"], queryFn: () => renamed })
  const state = () => queries.getQueryState<Array<Post>>(["posts", "pinned", "8"])!
  await soon(() => expect(state().data![1]!.reblog!.account).toEqual(renamed))
  expect(state().data![0]).toBe(other)
  expect(state().dataUpdatedAt).toBe(5)
})

test("notifications renew counts in any order", () => {
  const queries = makeQueries()
  queries.setQueryData(["posts", "one", "5"], post("5"))
  const notify = (type: string, status?: Post) => showNotified(queries, { type, account: ada, status } as never)
  for (const favouritesCount of [2, 1]) notify("favourite", post("5", { favouritesCount }))
  expect(queries.getQueryData(["posts", "one", "5"])).toEqual(post("5", { favouritesCount: 2 }))
})
