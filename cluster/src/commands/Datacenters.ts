/** `rookery datacenters …` */
import { load } from "@rookery/config/Load"
import type { Topology } from "@rookery/config/Topology"
import { Console, Effect, Option, Schema } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as AddDatacenters from "../admin/datacenters/AddDatacenters.ts"
import * as Cells from "../admin/datacenters/Cells.ts"
import * as FirstCell from "../admin/datacenters/FirstCell.ts"
import * as Grow from "../admin/datacenters/Grow.ts"
import * as GrowthSteps from "../admin/datacenters/GrowthSteps.ts"
import * as LinkReport from "../admin/datacenters/LinkReport.ts"
import * as LinkStatus from "../admin/datacenters/LinkStatus.ts"
import { moveAccount } from "../admin/datacenters/MoveAccount.ts"
import { rejoin } from "../admin/datacenters/Rejoin.ts"
import * as RejoinReport from "../admin/datacenters/RejoinReport.ts"
import * as SplitReport from "../admin/datacenters/split/Report.ts"
import { counted } from "../admin/Figures.ts"
import * as LevelReport from "../admin/LevelReport.ts"
import { pathArgument } from "../admin/PathArgument.ts"
import * as TopologyReport from "../admin/TopologyReport.ts"
import * as Derive from "../programs/Derive.ts"
import * as Main from "../programs/Main.ts"
import * as LocalSharding from "../sharding/LocalSharding.ts"

const number = (value: number): string => value.toLocaleString("en-US")

const show = Effect.gen(function*() {
  const found = yield* LinkStatus.read
  if (found === undefined) return yield* Console.log("there is only one datacenter")
  const { backlog, cacheHitRate, links, own, unasked = [] } = found
  yield* Console.log([
    `this is ${own}`,
    ...links.map(LinkReport.describe),
    ...RejoinReport.ofUnasked(unasked),
    `to be sent: ${counted(backlog.rows, "change")}, the oldest ${backlog.oldestSeconds.toFixed(1)} s old`,
    `contents of remote posts: ${
      cacheHitRate === undefined ? "none was requested" : `${(cacheHitRate * 100).toFixed(1)} % found in the cache`
    }`,
    ...(yield* TopologyReport.describe),
    ...(yield* SplitReport.describe),
    ...LevelReport.describe(yield* LevelReport.read)
  ].join("\n"))
})

const status = Command.make("status", {}, () => AdminLayer.withStores(show)).pipe(
  Command.withDescription(
    "Show the links to other datacenters: waiting messages, repairs, refused messages, and the cache hit rate of remote posts"
  )
)

/** Provides the stores and the shards of accounts, without a lease of ids. */
const withShards = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  AdminLayer.withStores(
    Effect.flatMap(load, (configuration) => Effect.provide(effect, LocalSharding.layer(Derive.knobs(configuration))))
  )

const rejoinCommand = Command.make(
  "rejoin",
  {
    without: Flag.String("without").pipe(
      Flag.atLeast(0),
      Flag.withDescription("a datacenter that is lost too, and cannot be asked; may be repeated")
    ),
    acceptOldBackup: Flag.Boolean("accept-old-backup").pipe(
      Flag.withDefault(false),
      Flag.withDescription("go on with a backup older than TOMBSTONE_DAYS, although deleted posts may come back")
    )
  },
  ({ acceptOldBackup, without }) =>
    withShards(
      Effect.flatMap(rejoin(without, acceptOldBackup), (summary) => Console.log(RejoinReport.ofDatacenter(summary)))
    )
).pipe(
  Command.withDescription(
    "After a restore and before servers start: recover the changes since the backup from the other datacenters"
  )
)

const move = Command.make(
  "move",
  {
    name: Argument.String("name").pipe(Argument.withDescription("an account of this datacenter")),
    datacenter: Argument.String("datacenter").pipe(Argument.withDescription("the datacenter that it moves to")),
    formerName: Flag.String("former-name").pipe(
      Flag.optional,
      Flag.withDescription("name of the account that keeps the posts; for ann in east, ann_east by default")
    )
  },
  ({ datacenter, formerName, name }) =>
    withShards(Effect.flatMap(moveAccount(name, datacenter, Option.getOrUndefined(formerName)), Console.log))
).pipe(
  Command.withDescription(
    "Move an account with its name, password, settings and followers. Its posts stay here. Safe to repeat after an interruption"
  )
)

const showCells = (cells: ReadonlyArray<Cells.Cell>) =>
  Console.log([
    ...cells.map(({ found, name }) =>
      `${name.padEnd(12)} ${
        found
          ? `${found.state.padEnd(8)} ${number(found.accounts)} accounts${found.isFull ? ", full" : ""}`
          : "no front answers"
      }`
    ),
    ...(cells.some(({ found }) => found?.state === "open") ? [] : ["no cell is open, so nobody can sign up"])
  ].join("\n"))

const cellCommand = (name: string, change: typeof Cells.list, description: string) =>
  Command.make(name, {}, () => AdminLayer.withStores(Effect.scoped(Effect.flatMap(change, showCells)))).pipe(
    Command.withDescription(description)
  )

const cellCommands = [
  cellCommand(
    "cells",
    Cells.list,
    "Show the cells of this site: whether they take new accounts, and how many they have"
  ),
  cellCommand("close", Cells.setOpen(false), "Place no more new accounts in this cell. Its members notice nothing"),
  cellCommand("open", Cells.setOpen(true), "Place new accounts in this cell again")
]

const text = (name: string, description: string) => Flag.String(name).pipe(Flag.withDescription(description))
const optionalText = (name: string, description: string) =>
  text(name, description).pipe(Flag.optional, Flag.map(Option.getOrUndefined))

const describeAdded = (
  { folder, names }: AddDatacenters.Wanted,
  { datacenters }: Topology,
  isNewSite: boolean
): string =>
  [
    ...datacenters.slice(-names.length).map(({ machines, name, site }) =>
      `${name}: ${
        site === undefined ? "no site" : `a cell of ${site}`
      }, machine numbers ${machines.first} to ${machines.last}`
    ),
    ...datacenters.flatMap(({ formerMachines: former, name }) =>
      former
        ? `${name} keeps the ids that the numbers ${former.first} to ${former.last} made until ${former.until}`
        : []
    ),
    `the files are in ${folder}. Next:`,
    `1. start ${
      names.join(", ")
    }, with DATACENTER=NAME, TOPOLOGY=topology.json and LINK_CREDENTIALS=NAME/links.json; NATS reads NAME/nats.conf. ${GrowthSteps.busLogin}`,
    ...isNewSite ? [] : datacenters.length === names.length ?
      [`2. if ${names[0]} is a server that runs already, restart it with these settings`] :
      [
        "2. give the NATS servers of the others their nats-accounts.conf and nats-remotes.conf, and restart them one by one",
        "3. give the others their links.json and topology.json. " + (
          datacenters.length === names.length + 1
            ? "A server that was alone needs a restart, with the settings of step 1"
            : "Their processes read them while they run"
        ),
        'a new cell takes accounts when "rookery datacenters cells" shows it as open'
      ]
  ].join("\n")

const add = Command.make(
  "add",
  {
    folder: pathArgument(
      "folder",
      "has topology.json and NAME/links.json of all datacenters; empty for the first ones"
    ),
    names: Argument.String("name").pipe(Argument.withDescription("the new datacenters"), Argument.atLeast(1)),
    nats: text("nats", "URL of its NATS server, for its own processes. In all URLs, {name} stands for its name"),
    leaf: text("leaf", "URL of its NATS server, for those of the others"),
    fronts: text("fronts", "URL of its fronts, for those of the others; may be repeated").pipe(Flag.atLeast(1)),
    media: optionalText("media", "its MEDIA_BASE_URL"),
    site: optionalText("site", "the site of which it is a cell; by default that of the last datacenter"),
    tls: optionalText("tls", "the folder on its machines with ca.pem, cert.pem and key.pem for NATS"),
    machines: Flag.Int("machines").pipe(
      Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 4, maximum: 1_024 }))),
      Flag.withDefault(16),
      Flag.withDescription("how many of the 1,024 machine numbers it gets for the ids of its processes and accounts")
    ),
    newSite: Flag.Boolean("new-site").pipe(
      Flag.withDefault(false),
      Flag.withDescription("none of them has data yet: look for no database, and split the username slots evenly")
    )
  },
  Effect.fnUntraced(function*({ newSite, ...wanted }) {
    if (newSite && (yield* AddDatacenters.readKnown(wanted.folder)).length > 0) {
      return yield* new AdminError({
        message: `${wanted.folder} has a topology already: use an empty folder, or leave out --new-site to add to it`
      })
    }
    const topology = yield* AddDatacenters.add(wanted, newSite ? Effect.undefined : FirstCell.findUsage)
    yield* Console.log(describeAdded(wanted, topology, newSite))
  })
).pipe(Command.withDescription("Add cells or datacenters: write the topology, credentials and NATS configuration"))

/** Where a new cell runs. */
const addressFlags = {
  port: Flag.Int("port").pipe(
    Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 1, maximum: 65_535 }))),
    Flag.optional,
    Flag.map(Option.getOrUndefined),
    Flag.withDescription("for a cell on this machine: its PORT; a free one by default")
  ),
  nats: optionalText("nats", "for a cell elsewhere: URL of its NATS server, for its own processes"),
  leaf: optionalText("leaf", "URL of that server, for the others. With {name} in all URLs, they also describe a"),
  fronts: text("fronts", "URL of its fronts, for those of the others; may be repeated").pipe(Flag.atLeast(0)),
  media: optionalText("media", "its MEDIA_BASE_URL"),
  tls: optionalText("tls", "the folder on its machines with ca.pem, cert.pem and key.pem for NATS"),
  here: optionalText("here", "the IP address at which other machines reach the cells on this one")
}

const newCell = Argument.String("name").pipe(
  Argument.withDescription("the new cell. A server that was alone becomes a")
)

const wantedOf = (
  name: string,
  { fronts, here, leaf, media, nats, port, tls }: Command.Command.Config.Infer<typeof addressFlags>
): Effect.Effect<Grow.Wanted, AdminError> => {
  const isElsewhere = nats !== undefined && leaf !== undefined && fronts.length > 0
  return (isElsewhere ? port !== undefined : (nats ?? leaf ?? fronts[0] ?? media) !== undefined)
    ? Effect.fail(new AdminError({ message: "a cell elsewhere needs --nats, --leaf and --fronts, and no --port" }))
    : Effect.succeed({ name, port, here, tls, elsewhere: isElsewhere ? { nats, leaf, fronts, media } : undefined })
}

const grow = Command.make(
  "grow",
  { name: newCell, ...addressFlags },
  Effect.fnUntraced(function*({ name, ...addresses }) {
    const grown = yield* Grow.grow(yield* wantedOf(name, addresses))
    yield* Console.log(yield* GrowthSteps.describe(grown, name))
  })
).pipe(Command.withDescription("Add an empty cell, also to a server that is alone, and say what to start and restart"))

const toggle = (name: string, description: string) =>
  Flag.Boolean(name).pipe(Flag.withDefault(false), Flag.withDescription(description))

const split = Command.make(
  "split",
  {
    name: newCell,
    database: optionalText(
      "database",
      "URL of a standby of this cell, or of a new database on its server. Not for an embedded Postgres"
    ),
    plan: toggle("plan", "only check, and show what each half would get"),
    cancel: toggle("cancel", "end a split that is not decided yet"),
    ...addressFlags
  },
  Effect.fnUntraced(function*({ cancel, database, name, plan, ...addresses }) {
    if (cancel && plan) return yield* new AdminError({ message: "give --plan or --cancel, not both" })
    const Split = yield* Effect.promise(() => import("../admin/datacenters/split/Split.ts"))
    const wanted = { ...yield* wantedOf(name, addresses), database }
    yield* cancel
      ? Split.cancel(name, Console.log)
      : plan
      ? Split.plan(wanted, Console.log)
      : Split.split(wanted, Console.log)
  }, (effect) => Effect.onInterrupt(AdminLayer.withLogs(effect), () => Main.exitAsInterrupted))
).pipe(Command.withDescription("Give half of this cell's accounts to a new cell. Safe to repeat after an interruption"))

export const command = Command.make("datacenters").pipe(
  Command.withDescription(
    "Inspect the links between datacenters, manage cells, bring back a lost one, or move an account"
  ),
  Command.withSubcommands([status, rejoinCommand, move, split, grow, add, ...cellCommands])
)
