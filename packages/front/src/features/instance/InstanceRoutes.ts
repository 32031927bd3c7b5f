/** The server's description of itself, and the default avatar and header. */
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route, withRateClass } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"
import type { Instance } from "./Instance.ts"
import * as InstanceJson from "./InstanceJson.ts"
import * as InstanceSchemas from "./InstanceSchemas.ts"
import { languages } from "./Languages.ts"
import type { Activity, Totals } from "./Totals.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly activity: Activity
  readonly holdsAllSignUps: () => boolean
  readonly instance: Pick<Instance, "changedAt">
  readonly signUpUrl: () => string | null
  readonly totals: Totals
}

const nodeinfoType = 'application/json; profile="http://nodeinfo.diaspora.software/ns/schema/2.0#"; charset=utf-8'

const picture = (body: string) => Effect.succeed(Answer.text(body, "image/svg+xml; charset=utf-8"))

const avatar =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 120 120"><rect width="120" height="120" fill="#2b3a4a"/>' +
  '<circle cx="60" cy="48" r="22" fill="#8fa3b8"/><path d="M18 120a42 40 0 0 1 84 0z" fill="#8fa3b8"/></svg>'

const header =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 600 200"><rect width="600" height="200" fill="#2b3a4a"/></svg>'

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { activity, holdsAllSignUps, instance, settings, signUpUrl, totals } = deps
  // These routes read no token.
  const publicTotals = Effect.suspend(() =>
    settings.isBackendOnly === true ? Effect.succeed({ accounts: 0, posts: 0, activeMonth: 0 }) : totals
  )
  const withTotals = <A>(pattern: string, render: (totals: InstanceJson.Totals) => A) =>
    route("GET", pattern, open, () => Effect.map(publicTotals, (now) => Answer.json(render(now))))
  const nodeinfo = (now: InstanceJson.Totals | undefined) => ({
    ...Answer.json(InstanceJson.nodeinfo(settings, now)),
    type: nodeinfoType
  })
  return [
    documented(core(withTotals("/api/v1/instance", (now) => InstanceJson.v1(settings, now, holdsAllSignUps()))), {
      summary: "About the server, for older clients",
      answer: Output.partial(InstanceSchemas.InstanceV1)
    }),
    documented(
      route(
        "GET",
        "/api/v1/instance/extended_description",
        open,
        () => Effect.succeed(Answer.json(InstanceJson.extendedDescription(settings, instance.changedAt())))
      ),
      { summary: "The server's about page", answer: CommunitySchemas.ServerText }
    ),
    documented(
      core(withTotals("/api/v2/instance", (now) => InstanceJson.v2(settings, now, holdsAllSignUps(), signUpUrl()))),
      {
        summary: "About the server, with its limits and features",
        answer: Output.partial(InstanceSchemas.Instance)
      }
    ),
    documented(
      route(
        "GET",
        "/api/v1/instance/activity",
        open,
        () => Effect.map(activity, (weeks) => Answer.json(InstanceJson.activity(weeks)))
      ),
      {
        summary: "The activity of recent weeks",
        answer: Output.partial(
          Output.list(Output.object(Output.each(["week", "statuses", "logins", "registrations"], Output.Digits)))
        )
      }
    ),
    documented(route("GET", "/api/v1/instance/languages", open, () => Effect.succeed(Answer.json(languages))), {
      summary: "The languages that posts can have",
      answer: Output.list(Output.object({ code: Output.Text, name: Output.Text }))
    }),
    documented(
      route(
        "GET",
        "/nodeinfo/2.0",
        open,
        ({ identity }) =>
          optionsOf(settings).members_only && identity?.account === undefined
            ? Effect.succeed(nodeinfo(undefined))
            : Effect.map(totals, nodeinfo)
      ),
      { summary: "About the server, for directories", answer: InstanceSchemas.NodeInfo }
    ),
    documented(
      route("GET", "/.well-known/nodeinfo", open, () =>
        Effect.succeed(Answer.json({
          links: [{
            rel: "http://nodeinfo.diaspora.software/ns/schema/2.0",
            href: `${settings.publicUrl}/nodeinfo/2.0`
          }]
        }))),
      {
        summary: "Where NodeInfo is",
        answer: Output.object({ links: Output.list(Output.object({ rel: Output.Text, href: Output.Url })) })
      }
    ),
    documented(core(withRateClass("file", route("GET", AccountJson.avatarPath, open, () => picture(avatar)))), {
      summary: "The default avatar of earlier versions",
      answer: Output.file("image/svg+xml")
    }),
    documented(core(withRateClass("file", route("GET", AccountJson.headerPath, open, () => picture(header)))), {
      summary: "The default header of a profile",
      answer: Output.file("image/svg+xml")
    })
  ]
}
