/** The sections that a person's role allows, by subject, with what waits in each. */
import { type ReactNode, type SubmitEvent, useLayoutEffect, useRef, useState } from "react"
import { navigate } from "../navigation/History.ts"
import type { OwnAccount } from "../settings/useOwnAccount.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale } from "../words/Words.ts"
import { groups, sections } from "./Sections.ts"
import { countsOf, countText, useWaiting } from "./Waiting.ts"

interface NavigationProps {
  readonly own: OwnAccount
  /** The name of the current section. Undefined on the overview. */
  readonly current: string | undefined
}

export const Navigation = ({ current, own }: NavigationProps): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("admin", admin)
  const counts = countsOf(useWaiting().data)
  const [typed, setTyped] = useState("")
  const list = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    // `scrollIntoView` would move the page, too.
    const link = list.current!.querySelector<HTMLElement>("[aria-current]")
    if (link !== null) list.current!.scrollTop = link.offsetTop + 2 * link.offsetHeight - list.current!.clientHeight
  }, [])
  const wanted = typed.trim().toLocaleLowerCase(code)
  const has = (text: string): boolean => text.toLocaleLowerCase(code).includes(wanted)
  const found = sections.filter(({ may }) => may(own)).map((section) => ({ ...section.texts(words), ...section }))
    .filter(({ contents, hint, title }) => has([title, hint, ...contents?.(words) ?? []].join(" ")))
  const openFirst = (event: SubmitEvent): void => {
    event.preventDefault()
    const best = found.find(({ title }) => has(title)) ?? found.find(({ hint }) => has(hint)) ?? found[0]
    if (best !== undefined && wanted !== "") navigate(`/admin/${best.name}`)
  }
  const link = ({ hint, name, title }: (typeof found)[number]): ReactNode => {
    const count = counts[name] ?? 0
    const shown = countText(count, code)
    return (
      <li key={name}>
        <a href={`/admin/${name}`} aria-current={name === current ? "page" : undefined}>
          <span>
            {title} <span className="quiet">{hint}</span>
          </span>
          {count > 0 && <span className="admin-count" aria-label={texts.waiting(shown)}>{shown}</span>}
        </a>
      </li>
    )
  }
  return (
    <nav ref={list} className="admin-nav" aria-label={words.setup.administration}>
      <form onSubmit={openFirst}>
        <input
          type="search"
          className="input"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          aria-label={texts.find}
          placeholder={texts.find}
        />
      </form>
      <a className="admin-home" href="/admin" aria-current={current === undefined ? "page" : undefined}>
        {texts.overview}
      </a>
      {groups.filter((group) => found.some((one) => one.group === group)).map((group) => (
        <div key={group}>
          <h2>{texts.groups[group]}</h2>
          <ul>{found.filter((one) => one.group === group).map(link)}</ul>
        </div>
      ))}
      {found.length === 0 && <output className="quiet">{texts.notFound}</output>}
    </nav>
  )
}
