/** The hashtags on the person's own profile. */
import { featuredTagsMax } from "@rookery/domain/Limits"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { featuredTagsQuery } from "../api/PeopleQueries.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { say } from "../parts/Messages.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useWords } from "../words/Words.ts"

export const FeaturedTags = (): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).profile
  const api = useApi()
  const query = featuredTagsQuery(api)
  const { data: tags = [] } = useQuery(query)
  const fail = (error: unknown): void => void say(explainFailure(error, words))
  const add = (form: FormData) => api.v1.featuredTags.create({ name: String(form.get("tag")).trim().replace(/^#/, "") })
  return (
    <section className="setting">
      <h2>{texts.tags}</h2>
      <p className="field-hint">{texts.tagsHint}</p>
      {tags.length > 0 && (
        <ul className="chips">
          {tags.map(({ id, name }) => (
            <li key={id}>
              <bdi>#{name}</bdi>
              <button
                type="button"
                aria-label={texts.removeTag(name)}
                title={texts.removeTag(name)}
                onClick={() => void api.v1.featuredTags.$select(id).remove().catch(fail)}
              >
                <Icon name="x" />
              </button>
            </li>
          ))}
        </ul>
      )}
      {tags.length < featuredTagsMax && (
        <KeptForm name="featured-tags" className="input-line" clears save={add}>
          <input
            className="input"
            name="tag"
            required
            aria-label={texts.addTag}
            placeholder={texts.addTag}
            dir="auto"
            autoComplete="off"
            autoCapitalize="none"
          />
          <Submit action={texts.add} className="button" />
        </KeptForm>
      )}
    </section>
  )
}
