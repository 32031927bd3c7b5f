/** What this server is, and how to reach the people who run it. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Announcements } from "../community/Announcements.tsx"
import { AboutText, RulesAndPolicies } from "../community/ServerTexts.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { english, useWords } from "../words/Words.ts"

/** The API reports `4.5.0 (compatible; Rookery 0.5.0)`, since Mastodon apps detect features by the first number. */
const Version = ({ reported }: { readonly reported: string }): ReactNode => {
  const words = useWords()
  const [, api, own] = /^([0-9]+\.[0-9]+)\.[0-9]+ \(compatible; (.+)\)$/.exec(reported) ?? []
  return (
    <p className="quiet">
      <bdi>{own ?? reported}</bdi>
      {api !== undefined && (
        <>
          <br />
          {words.compatible(api)}
        </>
      )}
    </p>
  )
}

export default function AboutPage(): ReactNode {
  const words = useWords()
  const me = useMe()
  const query = useQuery(instanceQuery(useApi()))
  return (
    <>
      <PageHeader title={words.about} />
      <Loaded query={query}>
        {({ contact, description, domain, title, version }) => (
          <div className="prose">
            <h2 dir="auto">{title}</h2>
            <AboutText description={description} />
            <RulesAndPolicies instance={query.data!} />
            {contact.email !== "" && (
              <p>
                {words.contact}: <a href={`mailto:${contact.email}`}>{contact.email}</a>
              </p>
            )}
            <p>
              {words.useAnyApp} <strong dir="ltr">{domain}</strong>
            </p>
            <Version reported={version} />
            {words !== english.words && <p className="quiet">{words.translated}</p>}
          </div>
        )}
      </Loaded>
      {me !== undefined && <Announcements withDismissed />}
    </>
  )
}
