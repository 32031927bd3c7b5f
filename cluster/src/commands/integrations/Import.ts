/** `rookery import FILE --app NAME` */
import { load } from "@rookery/config/Load"
import { kindsMax } from "@rookery/domain/reactions/Reactions"
import { hostOf } from "@rookery/front/http/Addresses"
import { tooManyHidden } from "@rookery/store/imports/ImportHiding"
import { tooManyFeeds, tooManyFollows } from "@rookery/store/imports/ImportWrites"
import { Console, Effect, Option } from "effect"
import { Command, Flag } from "effect/cli"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as OtherDatacenters from "../../admin/datacenters/OtherDatacenters.ts"
import * as DiskReserve from "../../admin/DiskReserve.ts"
import { count } from "../../admin/Figures.ts"
import * as ImportData from "../../admin/imports/ImportData.ts"
import { dateOrders } from "../../admin/imports/Times.ts"
import { pathArgument, pathFlag } from "../../admin/PathArgument.ts"
import { encodingFlag } from "../../admin/tables/EncodingFlag.ts"
import * as TableFile from "../../admin/tables/TableFile.ts"
import * as Derive from "../../programs/Derive.ts"

const flags = {
  path: pathArgument(
    "file",
    "people, follows, posts, likes, reposts, blocks and mutes as JSON Lines or CSV, plain or gzipped"
  ),
  app: Flag.String("app").pipe(Flag.withDescription("the app whose ids the file uses")),
  pictures: pathFlag("pictures").pipe(
    Flag.withDescription("the folder of the pictures that the file names"),
    Flag.optional
  ),
  skipBadLines: Flag.Boolean("skip-bad-lines").pipe(
    Flag.withDefault(false),
    Flag.withDescription("list bad lines and leave them out, instead of refusing the file")
  ),
  keepOrphans: Flag.Boolean("keep-orphans").pipe(
    Flag.withDefault(false),
    Flag.withDescription("make a post of a reply to an unknown post, instead of refusing it with its answers")
  ),
  dates: Flag.Literals("dates", dateOrders).pipe(Flag.withDescription("how to read 04/05/2021"), Flag.optional),
  encoding: encodingFlag
}

const describe = (what: string, { lines, written }: ImportData.Tally): string =>
  `${what}: ${count(written)} imported` +
  (lines > written ? `, ${count(lines - written)} were here already or have been removed here` : "")

export const command = Command.make(
  "import",
  flags,
  Effect.fnUntraced(function*({ dates, encoding, path, pictures, ...given }) {
    const configuration = yield* load
    const file = yield* TableFile.attempt(path, () => TableFile.open(path, encoding))
    const options = {
      ...given,
      file,
      pictures: Option.isNone(pictures) ? undefined : {
        folder: pictures.value,
        objects: yield* AdminLayer.openMedia,
        settings: Derive.front(configuration, "import")
      },
      dates: Option.getOrUndefined(dates),
      host: hostOf(Derive.publicUrlOf(configuration)),
      threshold: Derive.entities(configuration).threshold
    }
    const done = yield* OtherDatacenters.forImport.pipe(
      Effect.flatMap(({ importAccounts, siteFor }) => ImportData.importData(options, importAccounts, siteFor)),
      Effect.scoped,
      DiskReserve.stopImport(configuration),
      AdminLayer.withIds
    )
    const {
      badLines,
      bans,
      blocks,
      feeds,
      follows,
      groups,
      likes,
      members,
      mutes,
      orphans,
      people,
      posts,
      profilePictures,
      reposts,
      tooMany
    } = done
    const report = [
      describe("people", people),
      profilePictures.lines > 0 && describe("profile pictures", profilePictures),
      describe("follows", { ...follows, lines: follows.lines - tooMany.follow }),
      groups.lines > 0 && describe("groups", groups),
      members.lines > 0 && describe("members of groups", { ...members, lines: members.lines - tooMany.member }),
      tooMany.member > 0 && `further members: ${count(tooMany.member)} left out, since ${tooManyFollows}`,
      bans.lines > 0 && describe("bans from groups", { ...bans, lines: bans.lines - tooMany.ban }),
      tooMany.ban > 0 && `further bans: ${count(tooMany.ban)} left out, since a group's list of bans is full`,
      feeds.lines > 0 && describe("follows of feeds", { ...feeds, lines: feeds.lines - tooMany.feed_follow }),
      describe("posts", posts),
      likes.lines > 0 && describe("likes", likes),
      reposts.lines > 0 && describe("reposts", { ...reposts, lines: reposts.lines - tooMany.repost }),
      tooMany.repost > 0 &&
      `further reposts: ${
        count(tooMany.repost)
      } left out, since their posts cannot be reposted, or a block forbids them`,
      blocks.lines > 0 && describe("blocks", { ...blocks, lines: blocks.lines - tooMany.block }),
      mutes.lines > 0 && describe("mutes", { ...mutes, lines: mutes.lines - tooMany.mute }),
      tooMany.block + tooMany.mute > 0 &&
      `further blocks and mutes: ${count(tooMany.block + tooMany.mute)} left out, since ${tooManyHidden}`,
      orphans > 0 && `replies without their post: ${count(orphans)} taken as posts`,
      tooMany.follow > 0 && `further follows: ${count(tooMany.follow)} left out, since ${tooManyFollows}`,
      tooMany.feed_follow > 0 &&
      `further follows of feeds: ${count(tooMany.feed_follow)} left out, since ${tooManyFeeds}`,
      tooMany.like > 0 &&
      `reactions: ${count(tooMany.like)} taken as plain likes, since a post can have ${kindsMax} kinds`,
      badLines > 0 && `bad lines: ${count(badLines)} left out`
    ]
    yield* Console.log(report.filter((line) => line !== false).join("\n"))
  }, Effect.scoped)
).pipe(
  Command.withDescription(
    "Import an app's people, groups, follows, posts, pictures, likes, reposts, blocks and mutes. Nobody is notified. If interrupted, run it again"
  )
)
