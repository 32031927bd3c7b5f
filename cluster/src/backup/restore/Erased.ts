/** Names the deleted accounts and posts that a restore has brought back, and deletes them again if the operator agrees. */
import * as Contents from "@rookery/store/backup/Contents"
import { mustRejoin } from "@rookery/store/backup/Restored"
import { Console, Effect } from "effect"
import { createInterface } from "node:readline/promises"
import * as Accounts from "../../admin/Accounts.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { counted } from "../../admin/Figures.ts"
import * as Moderation from "../../admin/Moderation.ts"
import * as ServerText from "./ServerText.ts"

/** Asks for confirmation. Returns false without a terminal, and after Ctrl-C or Ctrl-D. */
const confirm = (question: string): Effect.Effect<boolean> =>
  !process.stdin.isTTY || !process.stdout.isTTY ? Effect.succeed(false) : Effect.promise(async (signal) => {
    using terminal = createInterface(process.stdin, process.stdout)
    return /^y(es)?$/i.test((await terminal.question(`${question} [y/N] `, { signal }).catch(() => "")).trim())
  })

const commandFor = (command: string, all: ReadonlyArray<string | bigint>): ReadonlyArray<string> =>
  all.length > 1 ? [`  for one in ${all.join(" ")}; do ${command} $one; done`] : all.map((one) => `  ${command} ${one}`)

/** Prints and returns the accounts and posts that are back, with the commands for deletion. Undefined if none are. */
const reportRevived = Effect.fnUntraced(function*(deletions: Contents.Deletions) {
  const { posts, usernames } = yield* Contents.stillHere(deletions)
  if (usernames.length + posts.length === 0) return undefined
  const what = [
    ...usernames.length === 0 ? [] : [`${counted(usernames.length, "account")} (${usernames.join(", ")})`],
    ...posts.length === 0 ? [] : [counted(posts.length, "post")]
  ].join(" and ")
  const { condition, rookery } = yield* ServerText.command
  const commands = [
    ...commandFor(`${rookery} accounts delete`, usernames),
    ...commandFor(`${rookery} posts delete`, posts)
  ]
  yield* Console.log(
    [`deleted after the backup, and now back: ${what}. To erase them again${condition}:`, ...commands].join("\n")
  )
  return { posts, usernames }
})

/**
 * Needs a database that no server uses. Deletes nothing in a datacenter that must still rejoin: writes are forbidden
 * until then, and the rejoin may bring the deletions.
 */
export const offer = Effect.fnUntraced(function*(deletions: Contents.Deletions, eraseAgain: boolean) {
  const back = yield* reportRevived(deletions)
  if (back === undefined) return
  if (yield* mustRejoin) return yield* Console.log("do that after the rejoin, unless other datacenters know of it")
  if (!(eraseAgain || (yield* confirm("Erase them again now?")))) return
  yield* Effect.gen(function*() {
    for (const id of back.posts) yield* Moderation.deleteFromStore(`${id}`, "deleted before a restore")
    for (const username of back.usernames) yield* Effect.andThen(Accounts.lockOut(username), Accounts.remove(username))
  }).pipe(Effect.provide(AdminLayer.layerPostgres))
  yield* Console.log("erased them again")
})
