/** `rookery webhooks …` */
import * as TerminalText from "@rookery/domain/text/TerminalText"
import { events, overlapHours, states } from "@rookery/domain/webhooks/Webhooks"
import type { Delivery } from "@rookery/store/webhooks/WebhookStore"
import { Console, Effect, Option } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as Webhooks from "../../admin/Webhooks.ts"
import { reason } from "../Accounts.ts"

const id = Argument.String("id").pipe(Argument.withDescription('the webhook\'s id, from "rookery webhooks list"'))
const urlHelp = "where events are sent"
const eventsFlag = Flag.String("events").pipe(Flag.withDescription(`separated by commas: ${events.join(", ")}`))
const description = Flag.String("description").pipe(Flag.optional, Flag.withDescription("a note for yourself"))

const print = (none: string) => (lines: ReadonlyArray<string>) => Console.log(lines.join("\n") || none)

const lineOf = ({ description, events, failed, id, isEnabled, isPrivate, pending, url }: Webhooks.Listed): string =>
  [
    `${id}  ${url}  ${isEnabled ? "on" : "off"}${isPrivate ? ", private" : ""}, ${pending} pending, ${failed} failed`,
    events.join(","),
    ...description === "" ? [] : [TerminalText.quoted(description)]
  ].join("  ")

const deliveryLineOf = ({ event, happenedAt, id, reason, state, status }: Delivery): string =>
  `${id}  ${happenedAt.toISOString()}  ${event}  ${state}  ${status ?? (reason ? TerminalText.quoted(reason) : "")}`
    .trimEnd()

const list = Command.make("list", {}, () =>
  Webhooks.list.pipe(
    Effect.flatMap((hooks) => print("no webhooks")(hooks.map(lineOf))),
    AdminLayer.withStores
  )).pipe(Command.withDescription("List the webhooks"))

const add = Command.make("add", {
  url: Argument.String("url").pipe(Argument.withDescription(urlHelp)),
  events: eventsFlag,
  description,
  isPrivate: Flag.Boolean("private").pipe(
    Flag.withDefault(false),
    Flag.withDescription("also send private posts and groups, reports and e-mail addresses")
  ),
  reason
}, (input) =>
  Webhooks.add({ ...input, description: Option.getOrUndefined(input.description) }, input.reason).pipe(
    Effect.tap(({ id }) => Console.error(`added webhook ${id}. Its secret is shown only now`)),
    Effect.flatMap(({ secret }) => Console.log(secret)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Add a webhook, and print its secret"))

const change = Command.make("change", {
  id,
  url: Flag.String("url").pipe(Flag.optional, Flag.withDescription(urlHelp)),
  events: Flag.optional(eventsFlag),
  description,
  turn: Flag.Literals("turn", ["on", "off"]).pipe(
    Flag.optional,
    Flag.withDescription("while it is off, it gets no events")
  ),
  reason
}, (input) =>
  Webhooks.change(input.id, {
    url: Option.getOrUndefined(input.url),
    events: Option.getOrUndefined(input.events),
    description: Option.getOrUndefined(input.description),
    isEnabled: Option.getOrUndefined(Option.map(input.turn, (turn) => turn === "on"))
  }, input.reason).pipe(Effect.flatMap((hook) => Console.log(lineOf(hook))), AdminLayer.withStores)).pipe(
    Command.withDescription("Change a webhook, or turn it on or off")
  )

const remove = Command.make("remove", { id, reason }, (input) =>
  Webhooks.remove(input.id, input.reason).pipe(
    Effect.andThen(Console.log(`removed webhook ${input.id}`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Delete a webhook with its deliveries"))

const rotate = Command.make("rotate", { id, reason }, (input) =>
  Webhooks.rotate(input.id, input.reason).pipe(
    Effect.flatMap((secret) => Console.log(secret)),
    AdminLayer.withStores
  )).pipe(Command.withDescription(`Print a new secret. The previous one also signs for ${overlapHours} hours`))

const ping = Command.make("ping", { id }, (input) =>
  Webhooks.ping(input.id).pipe(
    Effect.flatMap(({ id }) => Console.log(`queued delivery ${id}; a running server sends it within seconds`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription('Send the event "ping", to try a webhook'))

const deliveries = Command.make("deliveries", {
  id,
  state: Flag.Literals("state", states).pipe(Flag.optional, Flag.withDescription("only those in this state"))
}, (input) =>
  Webhooks.recent(input.id, Option.getOrUndefined(input.state)).pipe(
    Effect.flatMap((recent) => print("no deliveries")(recent.map(deliveryLineOf))),
    AdminLayer.withStores
  )).pipe(Command.withDescription("List the newest deliveries of a webhook"))

const repeat = Command.make("repeat", {
  id,
  delivery: Argument.String("delivery").pipe(
    Argument.withDescription('the id of a delivery, or "failed" for all failed ones')
  )
}, (input) =>
  Webhooks.repeat(input.id, input.delivery).pipe(
    Effect.flatMap((count) => Console.log(`queued again: ${count}`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Send deliveries again"))

export const command = Command.make("webhooks").pipe(
  Command.withDescription("Send events to other programs"),
  Command.withSubcommands([list, add, change, remove, rotate, ping, deliveries, repeat])
)
