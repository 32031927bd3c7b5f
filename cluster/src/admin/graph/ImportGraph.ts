/**
 * Imports a follow graph in bulk, without the actors: accounts, their follows, and posts if wanted.
 * It changes only accounts that an import has created.
 *
 * An interrupted import can be run again. Its progress is committed with every batch, so the next run continues there.
 * Existing rows stay as they are. Posts are written in rounds, one post for each account, as if all accounts wrote at
 * the same time. Running servers watch the same progress and reload what changed.
 */
import { type AccountId, type LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { Threshold } from "@rookery/domain/timelines/FanoutMode"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { IdSource } from "@rookery/store/ids/IdSource"
import { withoutWebhooks } from "@rookery/store/webhooks/Silence"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AdminError } from "../AdminError.ts"
import * as AuthorMode from "../AuthorMode.ts"
import * as ProgressBar from "../ProgressBar.ts"
import * as BrokenLines from "../tables/BrokenLines.ts"
import { attempt, forEachBatch } from "../tables/TableFile.ts"
import * as GraphSource from "./GraphSource.ts"
import * as ImportPeople from "./ImportPeople.ts"
import { makeText } from "./ImportText.ts"

export interface Options extends GraphSource.Options {
  /** A table of follows, or the folder of an export. */
  readonly file: string
  readonly postsPerAccount: number
  readonly postTextBytes: number
  readonly skipBadLines: boolean
  readonly threshold: Threshold
}

export interface Imported {
  readonly accounts: number
  readonly edges: number
  readonly newEdges: number
  readonly posts: number
  readonly skippedLines: number
}

/** Rows in one statement. The bulk functions accept no more. */
const BATCH = 10_000

interface Account {
  readonly id: AccountId
  readonly no: LocalNo
  readonly username: string
}

interface Run {
  readonly sql: SqlClient.SqlClient
  readonly ids: IdSource["Service"]
  readonly options: Options
  readonly source: GraphSource.Source
  /** By `GraphSource.keyOf`. */
  readonly accounts: ReadonlyMap<string, Account>
}

/** Reads the whole graph, and fails unless it can be imported. Needs no database. */
export const check = Effect.fnUntraced(function*(
  options: GraphSource.Options & Pick<Options, "file" | "skipBadLines">
) {
  const source = yield* attempt(options.file, () => GraphSource.read(options.file, options))
  const { broken, edges, path, usernames } = source
  if (broken === 0 ? usernames.size > 0 : edges > 0 && options.skipBadLines) return source
  const lines = `${broken} broken ${broken === 1 ? "line" : "lines"}`
  const head = edges > 0
    ? `${path} has ${lines}; nothing was imported (--skip-bad-lines leaves them out):`
    : `${path} has no line "follower followee"${broken > 0 ? `, but ${lines}:` : ""}`
  return yield* new AdminError({ message: BrokenLines.describe(head, source) })
})

/** Imports what {@link check} returned, or else checks the file first. */
export const importGraph = Effect.fnUntraced(function*(
  options: Options,
  importAccounts: ImportPeople.ImportAccounts,
  checked?: GraphSource.Source
) {
  const source = checked ?? (yield* check(options))
  yield* ImportPeople.requireUsable([...source.usernames.values()], "nothing was imported")
  const accounts = yield* resolveAccounts(yield* ImportPeople.make(importAccounts), source)
  const run: Run = { sql: yield* SqlClient.SqlClient, ids: yield* IdSource, options, source, accounts }
  const newEdges = yield* importEdges(run)
  yield* AuthorMode.promoteCrowded(options.threshold)
  const posts = yield* importPosts(run)
  return {
    accounts: accounts.size,
    edges: source.edges,
    newEdges,
    posts,
    skippedLines: source.broken
  } satisfies Imported
})

/** Creates the missing accounts, and returns all. */
const resolveAccounts = Effect.fnUntraced(function*(people: ImportPeople.People, { usernames }: GraphSource.Source) {
  const accounts = new Map<string, Account>()
  const bar = ProgressBar.start("accounts", usernames.size, 0)
  const entries = usernames.entries()
  while (accounts.size < usernames.size) {
    const part = Array.from({ length: Math.min(BATCH, usernames.size - accounts.size) }, () => entries.next().value!)
    const found = yield* ImportPeople.resolve(people, part.map(([, username]) => username))
    const byName = new Map(found.map((account) => [account.username.toLowerCase(), account]))
    for (const [key, username] of part) {
      const { id, no } = byName.get(username.toLowerCase())!
      accounts.set(key, { id, no, username })
    }
    bar.at(accounts.size)
  }
  bar.end()
  return accounts
})

/** Does not write edges again that an earlier run committed. */
const importEdges = Effect.fnUntraced(function*({ accounts, source, sql }: Run) {
  const { hash, lines } = source
  const firstNew = (yield* BulkImport.importProgress(hash))?.nextLine ?? 1
  const bar = ProgressBar.start("edges", lines, Math.min(lines, firstNew - 1))
  const idOf = (account: string): AccountId => accounts.get(GraphSource.keyOf(account))!.id
  let changed = 0
  yield* forEachBatch(
    source.path,
    source.follows(firstNew, BATCH),
    Effect.fnUntraced(function*(batch) {
      const nextLine = batch.at(-1)!.line + 1
      const edges = batch.map(({ followee, follower }) => ({ follower: idOf(follower), followee: idOf(followee) }))
      const write = Effect.tap(
        BulkImport.importEdges(edges),
        () => BulkImport.saveImportProgress(hash, { nextLine, finished: false })
      )
      changed += yield* withoutWebhooks(sql, write)
      bar.at(nextLine - 1)
    })
  )
  yield* BulkImport.saveImportProgress(hash, { nextLine: lines + 1, finished: true })
  bar.at(lines)
  bar.end()
  return changed
})

const importPosts = Effect.fnUntraced(function*(run: Run) {
  const { accounts, options, source, sql } = run
  if (options.postsPerAccount === 0) return 0
  // A resumed run must visit the accounts in the same order as an earlier release, which sorted them by their numbers.
  const everyone = [...accounts].sort(([one], [other]) => one.length - other.length || (one < other ? -1 : 1))
  const total = everyone.length * options.postsPerAccount
  const key = `${source.hash} posts ${options.postsPerAccount} ${options.postTextBytes}`
  const done = yield* BulkImport.importProgress(key)
  const bar = ProgressBar.start("posts", total, done?.nextLine ?? 0)
  for (let at = done?.nextLine ?? 0; at < total; at += BATCH) {
    const count = Math.min(BATCH, total - at)
    const authors = Array.from({ length: count }, (_, i) => everyone[(at + i) % everyone.length]!)
    const ids = yield* run.ids.mintFor(authors.map(([, { id }]) => id))
    const posts = ids.map((id, i) => {
      const [name, { id: author, no: authorNo, username }] = authors[i]!
      const seed = Number.isSafeInteger(Number(name)) ? Number(name) : (at + i) % everyone.length
      const round = Math.floor((at + i) / everyone.length)
      return { id: PostId.make(id), author, authorNo, text: makeText(seed, round, options.postTextBytes, username) }
    })
    const progress = { nextLine: at + count, finished: false }
    yield* withoutWebhooks(
      sql,
      Effect.andThen(BulkImport.importPosts(posts), BulkImport.saveImportProgress(key, progress))
    )
    bar.at(at + count)
  }
  bar.end()
  if (done?.finished === true) return 0
  const timelines = ProgressBar.start("timelines", everyone.length, 0)
  for (let at = 0; at < everyone.length; at += BATCH) {
    yield* BulkImport.invalidateWindows(everyone.slice(at, at + BATCH).map(([, { id }]) => id))
    timelines.at(Math.min(everyone.length, at + BATCH))
  }
  timelines.end()
  yield* BulkImport.saveImportProgress(key, { nextLine: total, finished: true })
  return total - (done?.nextLine ?? 0)
})
