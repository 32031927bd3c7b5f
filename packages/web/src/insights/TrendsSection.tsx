/** Lets moderators approve or reject what would trend. */
import "../styles/insights.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Api, Entity } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isOwner } from "../auth/Roles.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { pathOfPost } from "../posts/Addresses.ts"
import { excerpt } from "../posts/PlainText.ts"
import { useOptions } from "../settings/useOptions.ts"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { useTexts } from "../words/Areas.ts"
import { insights } from "../words/en/insights.ts"
import { useWords } from "../words/Words.ts"

type Decision = Pick<Entity<"ReviewedTag">, "requiresReview" | "trendable">

interface Trend extends Decision {
  readonly id: string
  readonly href: string
  readonly text: string
}

const trendOf = (
  { id, requiresReview, trendable }: Omit<Trend, "href" | "text">,
  href: string,
  text: string
): Trend => ({ id, href, text, requiresReview, trendable })

const all = { limit: 100 }

const lists = {
  tags: async (api: Api) =>
    (await api.v1.admin.trends.tags.list(all)).map((tag) =>
      trendOf(tag, `/tags/${encodeURIComponent(tag.name)}`, `#${tag.name}`)
    ),
  statuses: async (api: Api) =>
    (await api.v1.admin.trends.statuses.list(all)).map((post) =>
      trendOf(post, pathOfPost(post), `@${post.account.acct}: ${excerpt(post.content, 200)}`)
    ),
  links: async (api: Api) =>
    (await api.v1.admin.trends.links.list(all)).map((link) =>
      trendOf(link, link.url, `${new URL(link.url).host}: ${link.title}`)
    ),
  publishers: async (api: Api) =>
    (await api.v1.admin.trends.links.publishers.list(all)).map((publisher) =>
      trendOf(publisher, `https://${publisher.domain}`, publisher.domain)
    )
}

type Kind = keyof typeof lists

const Review = ({ kind }: { readonly kind: Kind }): ReactNode => {
  const words = useWords()
  const texts = useTexts("insights", insights)
  const api = useApi()
  const query = useQuery({ queryKey: ["admin", "trends", kind], queryFn: () => lists[kind](api), staleTime: 0 })
  const resource = kind === "publishers" ? api.v1.admin.trends.links.publishers : api.v1.admin.trends[kind]
  const decide = ({ id }: Trend, verb: "approve" | "reject"): void =>
    void resource.$select(encodeURIComponent(id))[verb]().catch((error: unknown) => say(explainFailure(error, words)))
  const stateOf = ({ requiresReview, trendable }: Trend): string =>
    requiresReview ? (trendable ? texts.unreviewed : texts.waiting) : trendable ? texts.approved : texts.rejected
  const row = (trend: Trend): ReactNode => (
    <div className="trend-review" key={trend.id}>
      <div>
        <a href={trend.href} dir="auto">{trend.text}</a>
        <span className="quiet" aria-live="polite">{stateOf(trend)}</span>
      </div>
      {(["approve", "reject"] as const).map((verb) => (
        <button
          key={verb}
          className="button"
          aria-pressed={!trend.requiresReview && trend.trendable === (verb === "approve")}
          onClick={() => decide(trend, verb)}
        >
          {texts[verb]}
        </button>
      ))}
    </div>
  )
  return (
    <section>
      <h2 className="section-title">{texts.kinds[kind]}</h2>
      <Loaded query={query}>
        {(trends) => trends.length === 0 ? <p className="trend-review quiet">{texts.none}</p> : trends.map(row)}
      </Loaded>
    </section>
  )
}

const NeedsReview = (): ReactNode => {
  const texts = useTexts("insights", insights)
  const { query, save } = useOptions()
  return (
    <section className="setting">
      <Loaded query={query}>
        {({ trendsNeedReview }) => (
          <Switch
            label={texts.needReview}
            isOn={trendsNeedReview}
            onChange={(isOn) => void save({ trends_need_review: isOn })}
          />
        )}
      </Loaded>
    </section>
  )
}

export default function TrendsSection(): ReactNode {
  const { data: own } = useOwnAccount()
  return (
    <>
      {isOwner(own) && <NeedsReview />}
      {(Object.keys(lists) as ReadonlyArray<Kind>).map((kind) => <Review key={kind} kind={kind} />)}
    </>
  )
}
