/** The owner chooses the logo and the accent colour. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useOptions } from "../../settings/useOptions.ts"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import { useWords } from "../../words/Words.ts"
import { Field, Form, pictureTypes, useChange, useSayProblem } from "./Editing.tsx"

/** As `--accent` in `tokens.css`. */
const defaultColour = "#4a3fc0"

/** Loads the server's style sheet again. A page has none while the server has the default look. */
const reloadTheme = (): void => {
  const link = document.querySelector<HTMLLinkElement>('link[href^="/theme.css"]') ?? document.createElement("link")
  document.head.append(Object.assign(link, { rel: "stylesheet", href: `/theme.css?v=${Date.now()}` }))
}

export default function LookSection(): ReactNode {
  const words = useWords()
  const texts = useTexts("community", community).look
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const { data: instance } = useQuery(instanceQuery(useApi()))
  const { query } = useOptions()
  const setColour = (accentColor: unknown) => change("PATCH", "settings", { accentColor }).then(() => query.refetch())
  const reset = (request: Promise<unknown>): void => void request.then(reloadTheme, sayProblem)
  const [icon] = instance?.icon ?? []
  return (
    <>
      <section className="setting">
        {icon !== undefined && <img src={icon.src} alt={texts.logo} width={96} height={96} />}
        <Form action={texts.upload} save={(fields) => change("PUT", "logo", fields)} onSaved={reloadTheme}>
          <Field name="image" label={texts.logo} hint={texts.logoHint} type="file" accept={pictureTypes} required />
        </Form>
        {icon !== undefined && (
          <button type="button" className="button" onClick={() => reset(change("DELETE", "logo"))}>
            {texts.removeLogo}
          </button>
        )}
      </section>
      <Loaded query={query}>
        {({ accentColor }) => (
          <section className="setting">
            <Form action={words.save} save={(fields) => setColour(fields.get("colour"))} onSaved={reloadTheme}>
              <Field
                key={accentColor}
                name="colour"
                label={texts.colour}
                hint={texts.colourHint}
                type="color"
                defaultValue={accentColor || defaultColour}
              />
            </Form>
            {accentColor !== "" && (
              <button type="button" className="button" onClick={() => reset(setColour(""))}>
                {texts.defaultColour}
              </button>
            )}
          </section>
        )}
      </Loaded>
    </>
  )
}
