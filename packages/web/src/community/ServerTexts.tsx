/** The staff's parts of the about page. */
import "../styles/community.css"
import { paths } from "@rookery/domain/community/Documents"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Instance } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { useIsShutOut } from "../logIn/MembersOnly.ts"
import { useTexts } from "../words/Areas.ts"
import { community } from "../words/en/community.ts"
import { aboutQuery } from "./Queries.ts"

/** The about text. The short description stands in while it loads, and for visitors of a members-only server. */
export const AboutText = ({ description }: { readonly description: string }): ReactNode => {
  const { data } = useQuery({ ...aboutQuery(useApi()), enabled: !useIsShutOut() })
  return data === undefined
    ? description.split(/\n+/).map((paragraph, i) => paragraph !== "" && <p key={i} dir="auto">{paragraph}</p>)
    : <div className="document" dir="auto" dangerouslySetInnerHTML={{ __html: data.content }} />
}

export const RulesAndPolicies = (
  { instance: { configuration, rules } }: { readonly instance: Instance }
): ReactNode => {
  const texts = useTexts("community", community)
  const { privacyPolicy, termsOfService } = configuration.urls
  return (
    <>
      {rules.length > 0 && (
        <div className="document">
          <h2>{texts.rules.title}</h2>
          <ol>
            {rules.map(({ hint, id, text }) => (
              <li key={id}>
                <p dir="auto">{text}</p>
                {hint !== "" && <p className="quiet" dir="auto">{hint}</p>}
              </li>
            ))}
          </ol>
        </div>
      )}
      {termsOfService && (
        <p>
          <a href={paths.terms}>{texts.documents.terms}</a>
        </p>
      )}
      {privacyPolicy && (
        <p>
          <a href={paths.privacy}>{texts.documents.privacy}</a>
        </p>
      )}
    </>
  )
}
