/** What the servers talk to, all on loopback. Both plays share it, so that its addresses are equal in their answers. */
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import * as QuotesAndLinks from "../../releases/QuotesAndLinks.ts"

export const start = Effect.gen(function*() {
  const { mails, url } = yield* smtpSink
  return {
    smtpPort: Number(new URL(url).port),
    mails,
    /** The URL of a site whose pages have a title. */
    site: yield* QuotesAndLinks.site,
    receiver: yield* WebhookReceiver.start,
    pushService: yield* WebhookReceiver.start,
    provider: yield* startModel(models.keycloak, {
      zoe: { username: "zoe", email: "zoe@school.example" },
      linked: { username: "linked", email: "linked@school.example" },
      olga: { username: "olga" },
      una: { username: "una" }
    })
  }
})

export type Surroundings = Effect.Success<typeof start>
