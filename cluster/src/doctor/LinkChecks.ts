/** Checks the links to other datacenters. It only asks: streams and consumers are left to the servers. */
import type { Configuration, Links } from "@rookery/config/Load"
import type { Datacenter } from "@rookery/config/Topology"
import { answerBytesMax } from "@rookery/datacenters/links/LinkBounds"
import * as LinkNames from "@rookery/datacenters/nats/LinkNames"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect } from "effect"
import { addressOf, whatToDo } from "../dependencies/AwaitDependency.ts"
import { type Check, failure, type Group, ok, warning } from "./Check.ts"
import * as Http from "./Http.ts"
import * as NatsChecks from "./NatsChecks.ts"

const ownName = "Links"
const answerMillisMax = 4_000
const configure = "see docs/operations/datacenters.md for the configuration of NATS"

const advise = (reason: string): string => whatToDo(reason, "NATS", "LINK_CREDENTIALS and nats.url of TOPOLOGY")

const connectAs = ({ credentials, natsUrl }: Links, own: string, user: Links["credentials"]["own"]) =>
  NatsChecks.connect({ url: natsUrl, ...user, tls: credentials.tls, inboxPrefix: LinkNames.inboxPrefix(own) })

/** Returns the error in JetStream's answer, if any. Fails without an answer. */
const askJetStream = (nats: NatsChecks.Nats, subject: string) =>
  Effect.tryPromise(async () => {
    const answer = await nats.request(subject, new Uint8Array(), { timeout: answerMillisMax })
    return answer.json<{ readonly error?: { readonly description: string } }>().error?.description
  })

const ownCheck = ({ datacenter, natsStreamReplicas: replicas = 1 }: Configuration, links: Links): Check => ({
  name: ownName,
  advise,
  run: Effect.gen(function*() {
    const nats = yield* connectAs(links, datacenter, links.credentials.own)
    const error = yield* Effect.catch(askJetStream(nats, "$JS.API.INFO"), (cause) => Effect.succeed(reasonOf(cause)))
    if (error !== undefined) {
      return failure(
        `JetStream cannot be used: ${error}`,
        error === "timeout" ? advise(error) : `turn it on for this account; ${configure}`
      )
    }
    // A single server with leaf nodes gives its own name as that of its cluster.
    const { cluster, server_name: serverName } = nats.info!
    if (replicas > 1 && (cluster === undefined || cluster === serverName)) {
      return failure(
        `NATS_STREAM_REPLICAS is ${replicas}, but the server is in no cluster`,
        `run a cluster of ${replicas} servers, or remove the setting`
      )
    }
    return NatsChecks.tooSmall(nats, answerBytesMax) ??
      ok(`${addressOf(links.natsUrl)} has JetStream for ${datacenter}`)
  })
})

const linkCheck = (own: string, links: Links, other: string): Check => ({
  name: `Link to ${other}`,
  needs: [ownName],
  advise,
  run: Effect.flatMap(
    connectAs(links, own, links.credentials.others[other]!),
    (nats) =>
      Effect.match(askJetStream(nats, LinkNames.api(other, "INFO", LinkNames.consumers(own)[0]!.name)), {
        onSuccess: (error) =>
          error === undefined ? ok(`its stream has a consumer for ${own}`) : warning(
            `its NATS server answers, but has no messages for ${own} yet: ${error}`,
            `start Rookery in ${other}, with the same TOPOLOGY`
          ),
        onFailure: (error) =>
          failure(
            `its NATS server does not answer: ${reasonOf(error)}`,
            `start it, and let ours reach its leafUrl; ${configure}`
          )
      })
  )
})

const frontsCheck = ({ fronts = [], name }: Datacenter): Check => {
  const advice = `start them, open their ports to this datacenter, or correct "fronts" of ${name} in TOPOLOGY`
  const problemsOf = (url: string) =>
    Http.send(`${url}/health`).pipe(
      Effect.flatMap(({ status }) => status === 200 ? Effect.succeed([]) : Effect.fail(`status ${status}`)),
      Effect.timeoutOrElse({ duration: answerMillisMax, orElse: () => Effect.fail("no answer") }),
      Effect.catch((error) => Effect.succeed([`${url}: ${reasonOf(error)}`]))
    )
  return {
    name: `Fronts of ${name}`,
    advise: () => advice,
    run: Effect.map(Effect.forEach(fronts, problemsOf, { concurrency: "unbounded" }), (found) => {
      const problems = found.flat()
      if (problems.length === 0) return ok(`${fronts.length} of ${fronts.length} answer`)
      return (problems.length === fronts.length ? failure : warning)(problems.join("; "), advice)
    })
  }
}

/** The number of other cells and datacenters. */
export const countOthers = ({ datacenters, links }: Configuration): number =>
  links === undefined ? 0 : datacenters.length - 1

export const make = (configuration: Configuration): ReadonlyArray<Group> => {
  const { datacenter: own, datacenters, links } = configuration
  if (links === undefined) return []
  const others = datacenters.filter(({ name }) => name !== own)
  return [
    [ownCheck(configuration, links)],
    ...others.map((other) => [linkCheck(own, links, other.name), frontsCheck(other)])
  ]
}
