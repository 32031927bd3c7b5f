/** A simple browser for tests. It handles cookies, links and forms, but runs no scripts. */
import { Effect } from "effect"
import { createHash, randomBytes } from "node:crypto"

export interface Page {
  readonly status: number
  readonly headers: Headers
  readonly location: string | null
  readonly text: string
}

const decoded = (text: string): string =>
  text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&quot;", '"').replaceAll("&#39;", "'").replaceAll(
    "&amp;",
    "&"
  )

const formWith = (page: Page, part: string): string => {
  const form = page.text.match(/<form.*?<\/form>/gs)?.find((one) => one.includes(part))
  if (form === undefined) throw new Error(`no form with ${part} in: ${page.status} ${page.text.slice(0, 2_000)}`)
  return form
}

const hiddenFieldsOf = (form: string): URLSearchParams =>
  new URLSearchParams(
    [...form.matchAll(/<input type="hidden" name="([^"]*)" value="([^"]*)">/g)].map((
      [, name, value]
    ): [string, string] => [decoded(name!), decoded(value!)])
  )

/** Returns the hidden fields of the form with the button `step`, and the button's own field. */
export const formOf = (page: Page, step: string): URLSearchParams => {
  const fields = hiddenFieldsOf(formWith(page, `name="step" value="${step}"`))
  fields.set("step", step)
  return fields
}

/** Fills in the page's first form that contains `part`. */
export const filledIn = (page: Page, typed: Record<string, string>, part = 'method="post"') => {
  const form = formWith(page, part)
  const fields = hiddenFieldsOf(form)
  for (const [name, value] of Object.entries(typed)) fields.set(name, value)
  return { action: decoded(/action="([^"]*)"/.exec(form)![1]!), fields }
}

/** Makes a browser. It sends `headers` with every request, as if a proxy added them. Tests may change them later. */
export const makeBrowser = (base: string, headers: Record<string, string> = {}) => {
  const jar = new Map<string, string>()
  const visit = (path: string, form?: URLSearchParams) =>
    Effect.promise(async (): Promise<Page> => {
      const response = await fetch(base + path, {
        method: form === undefined ? "GET" : "POST",
        redirect: "manual",
        headers: { accept: "text/html", cookie: [...jar].map((pair) => pair.join("=")).join("; "), ...headers },
        ...(form === undefined ? {} : { body: form })
      })
      for (const cookie of response.headers.getSetCookie()) {
        const [, name, value] = /^([^=]+)=([^;]*)/.exec(cookie)!
        if (cookie.includes("; Max-Age=0")) jar.delete(name!)
        else jar.set(name!, value!)
      }
      const location = response.headers.get("location")
      return { status: response.status, headers: response.headers, location, text: await response.text() }
    })
  const press = (page: Page, step: string, typed: Record<string, string> = {}) => {
    const fields = formOf(page, step)
    for (const [name, value] of Object.entries(typed)) fields.set(name, value)
    return visit("/oauth/authorize", fields)
  }
  /** Fills in the page's first form and sends it. */
  const submit = (page: Page, typed: Record<string, string>) => {
    const { action, fields } = filledIn(page, typed)
    return visit(action, fields)
  }
  /** Submits the login form, and returns the page that asks whether to allow the app. */
  const logIn = (page: Page, username: string, password = "correct horse") =>
    Effect.flatMap(press(page, "log_in", { username, password }), ({ location }) => visit(location!))
  return { jar, headers, visit, press, submit, logIn }
}

/** Makes a PKCE verifier and its challenge. */
export const pkce = () => {
  const verifier = randomBytes(32).toString("base64url")
  return { verifier, challenge: createHash("sha256").update(verifier).digest("base64url") }
}
