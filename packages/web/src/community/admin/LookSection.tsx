/** The owner chooses the logo and the accent colour. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { Panel } from "../../admin/Panel.tsx"
import { useApi } from "../../api/ApiContext.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { FilePicture, PictureField } from "../../media/PictureDrop.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { useOptions } from "../../settings/useOptions.ts"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import { useWords } from "../../words/Words.ts"
import { ColourField } from "./ColourField.tsx"
import { Form, useChange, useSayProblem } from "./Editing.tsx"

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
  const setColour = (accentColor: unknown) => change("PATCH", "settings", { accentColor })
  const reset = (request: Promise<unknown>): void => void request.then(reloadTheme, sayProblem)
  const [icon] = instance?.icon ?? []
  const [sent, setSent] = useState<File>()
  const send = ([file]: ReadonlyArray<File>): void => {
    const form = new FormData()
    form.set("image", file!)
    setSent(file)
    reset(change("PUT", "logo", form).then(() => say(words.saved)).finally(() => setSent(undefined)))
  }
  const preview = sent ? <FilePicture file={sent} /> : icon && <img src={icon.src} alt="" />
  return (
    <>
      <Panel title={texts.logo} hint={texts.logoHint}>
        <PictureField label={texts.logo} preview={preview} isBusy={sent !== undefined} onFiles={send} />
        {icon !== undefined && (
          <button type="button" className="button" onClick={() => reset(change("DELETE", "logo"))}>
            {texts.removeLogo}
          </button>
        )}
      </Panel>
      <Loaded query={query}>
        {({ accentColor }) => (
          <Panel title={texts.colour} hint={texts.colourHint}>
            <Form
              name="colour"
              action={words.save}
              save={(fields) => setColour(fields.get("colour"))}
              onSaved={reloadTheme}
            >
              <ColourField key={accentColor} saved={accentColor} />
            </Form>
            {accentColor !== "" && (
              <button type="button" className="button" onClick={() => reset(setColour(""))}>
                {texts.defaultColour}
              </button>
            )}
          </Panel>
        )}
      </Loaded>
    </>
  )
}
