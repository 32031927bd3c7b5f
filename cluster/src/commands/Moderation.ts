/** `rookery posts …` and `rookery reports …` */
import { load } from "@rookery/config/Load"
import * as PostText from "@rookery/domain/formatting/PostText"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as TextLength from "@rookery/domain/text/TextLength"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { Report } from "@rookery/store/moderation/ModerationStore"
import { Console, Effect } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import * as AdminInvalidations from "../admin/AdminInvalidations.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as Database from "../admin/Database.ts"
import * as Moderation from "../admin/Moderation.ts"
import * as Status from "../admin/Status.ts"
import { reason } from "./Accounts.ts"

const id = Argument.String("id").pipe(Argument.withDescription("the id, a number"))

const remove = Command.make("delete", { id, reason }, ({ id, reason }) =>
  Effect.gen(function*() {
    const configuration = yield* load
    const members = yield* Status.members
    const hasRunner = members.some((member) => member.kind === "runner" && member.healthy)
    const post = hasRunner
      ? yield* Moderation.deleteThroughActor(id, reason).pipe(AdminLayer.asMember(configuration))
      : yield* Moderation.deleteFromStore(id, reason)
    if (!hasRunner) {
      yield* AdminInvalidations.announce(
        { _tag: "PostChanged", postIds: [`${post.id}`] },
        yield* Database.findNats(configuration)
      )
    }
    yield* Console.log(`deleted ${post.id}: ${TerminalText.quoted(TextLength.cut(PostText.shownOf(post), 80))}`)
  }).pipe(AdminLayer.withStores)).pipe(Command.withDescription("Delete any post and its reposts for ever"))

export const posts = Command.make("posts").pipe(
  Command.withDescription("Delete posts"),
  Command.withSubcommands([remove])
)

const describe = (names: ReadonlyMap<bigint, string>, report: Report): string => {
  const nameOf = (account: bigint | null) =>
    account === null ? "a deleted account" : names.get(account) ?? String(account)
  const posts = report.posts.length === 0 ? "" : `, posts ${report.posts.join(" ")}`
  return `${report.id}  ${new Date(report.createdAt).toISOString()}  ${report.category}: ${
    nameOf(report.reporter)
  } reports ` +
    `${nameOf(report.target)}${posts}${report.comment === "" ? "" : `\n    ${TerminalText.quoted(report.comment)}`}`
}

const list = Command.make("list", {
  resolved: Flag.Boolean("resolved").pipe(
    Flag.withDefault(false),
    Flag.withDescription("list resolved reports instead")
  )
}, ({ resolved }) =>
  Effect.gen(function*() {
    const reports = yield* Moderation.reports(resolved)
    const people = new Set(reports.flatMap(({ reporter, target }) => reporter === null ? [target] : [reporter, target]))
    const rows = people.size === 0 ? [] : yield* (yield* AccountStore).byIds([...people])
    const names = new Map(rows.map((row) => [row.id as bigint, row.username]))
    yield* Console.log(
      reports.length === 0 ? "no reports" : reports.map((report) => describe(names, report)).join("\n")
    )
  }).pipe(AdminLayer.withStores)).pipe(Command.withDescription("List the newest open reports"))

const resolve = Command.make("resolve", { id, reason }, ({ id, reason }) =>
  Moderation.resolve(id, reason).pipe(
    Effect.tap((report) => Console.log(`report ${report.id} is resolved`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Resolve a report"))

export const reports = Command.make("reports").pipe(
  Command.withDescription("List and resolve reports"),
  Command.withSubcommands([list, resolve])
)
